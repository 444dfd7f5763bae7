package dev.lockstep.client.internal.consumer;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.NullMarked;

/** Lets the watching threads of an idle consumer sleep until it gets messages or stops. */
@NullMarked
final class Wakeup {
    private final Lock lock = new ReentrantLock();
    private final Condition hasRung = lock.newCondition();
    private final AtomicLong rings = new AtomicLong();

    /** Read this before you look for work, so that you miss no wake-up. */
    long rings() {
        return rings.get();
    }

    /** Wakes the watching threads. Call this after the change that they should see. */
    void ring() {
        lock.lock();
        try {
            rings.incrementAndGet();
            hasRung.signalAll();
        } finally {
            lock.unlock();
        }
    }

    void awaitRingAfter(long known) throws InterruptedException {
        lock.lock();
        try {
            while (rings.get() == known) {
                hasRung.await();
            }
        } finally {
            lock.unlock();
        }
    }
}
