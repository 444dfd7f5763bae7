package dev.lockstep.worker.setup;

import dev.lockstep.worker.spi.QueueHandler;
import jakarta.enterprise.context.ApplicationScoped;

/** Two handlers of the default group of one queue. */
public final class Rivals {
    static final String QUEUE = "rivals";

    private Rivals() {
    }

    @ApplicationScoped
    @QueueHandler(queue = QUEUE)
    public static class Stock extends Starts.Completing {
    }

    @ApplicationScoped
    @QueueHandler(queue = QUEUE)
    public static class Carts extends Starts.Completing {
    }
}
