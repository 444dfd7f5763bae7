package dev.lockstep.client;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.NullMarked;

/** The jobs of a run that have succeeded, and wait for their common ack. */
@NullMarked
final class FinishedJobs {
    /** Held during an ack, so that the outcome of a later job cannot overtake it. */
    private final Lock lock = new ReentrantLock();
    private final ConsumerContext context;
    private final Completer completer;
    private final Assignment assignment;
    private final List<Leased> unacked = new ArrayList<>();
    /** These jobs are acked, but the assignment does not know that yet. Only the slot's thread may tell it. */
    private final List<Leased> acked = new ArrayList<>();

    FinishedJobs(ConsumerContext context, Completer completer, Assignment assignment) {
        this.context = context;
        this.completer = completer;
        this.assignment = assignment;
    }

    void add(Leased message) {
        lock.lock();
        try {
            unacked.add(message);
        } finally {
            lock.unlock();
        }
    }

    /** Acks the finished jobs on the slot's thread. Returns false if a stop has left them unsettled. */
    boolean ack(boolean freesSlot) {
        lock.lock();
        try {
            send(freesSlot);
            if (!acked.isEmpty() && assignment.isOfThisThread()) {
                assignment.settled(acked);
                acked.clear();
            }
            return unacked.isEmpty();
        } finally {
            lock.unlock();
        }
    }

    /** Acks the finished jobs on another thread, while the slot is busy with the next job. */
    void ackInBackground() {
        completer.runInBackground(() -> {
            if (lock.tryLock()) {
                try {
                    send(false);
                } finally {
                    lock.unlock();
                }
            }
        });
    }

    private void send(boolean freesSlot) {
        int last = unacked.size() - 1;
        if (last >= 0 && new Settlement(context, completer, unacked.get(last), freesSlot)
                .completeWith(List.copyOf(unacked.subList(0, last))) != Settlement.Result.UNSETTLED) {
            acked.addAll(unacked);
            unacked.clear();
        }
    }
}
