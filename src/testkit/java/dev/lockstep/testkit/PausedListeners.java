package dev.lockstep.testkit;

import dev.lockstep.spring.LockstepListeners;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.NullMarked;
import org.springframework.context.SmartLifecycle;

/** Stops the running listeners of a Spring application for a while. */
@NullMarked
final class PausedListeners {
    /** A listener that never returns must not hold the tests up for ever. */
    private static final long PATIENCE_SECONDS = 30;

    private PausedListeners() {
    }

    /** Waits for running calls, and returns the ids of the listeners that were running. */
    static List<String> pause(SmartLifecycle bean) {
        LockstepListeners listeners = (LockstepListeners) bean;
        List<String> running = listeners.ids().stream().filter(listeners::isRunning).toList();
        if (!running.isEmpty()) {
            CountDownLatch stopped = new CountDownLatch(1);
            listeners.stop(stopped::countDown);
            try {
                if (!stopped.await(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
                    LogFactory.getLog(PausedListeners.class).warn("A listener is still running after the end of its test");
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
        return running;
    }

    static void resume(SmartLifecycle bean, List<String> ids) {
        ids.forEach(((LockstepListeners) bean)::start);
    }

    static void during(SmartLifecycle bean, Runnable work) {
        List<String> paused = pause(bean);
        try {
            work.run();
        } finally {
            resume(bean, paused);
        }
    }
}
