package dev.lockstep.client;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/**
 * Limits the sends that a client has in flight, because each takes a connection of its own. Further ones wait in the order of their
 * arrival. Calls that hold or end a lease must not wait here.
 */
@NullMarked
final class SendLimit {
    private static final int MAX_IN_FLIGHT = 128;

    /** The call was not sent. */
    static final class NoTurnException extends IOException {
        private static final long serialVersionUID = 1;

        private NoTurnException(Duration waited) {
            super("the client has had " + MAX_IN_FLIGHT + " earlier sends in flight for " + waited.toMillis() + " ms");
        }
    }

    interface Send<T> {
        T run() throws IOException, InterruptedException;
    }

    private final Semaphore turns = new Semaphore(MAX_IN_FLIGHT, true);

    /** Runs the send once it has its turn. */
    <T> T inTurn(Duration maxWait, Send<T> send) throws IOException, InterruptedException {
        if (!turns.tryAcquire(TimeUnit.NANOSECONDS.convert(maxWait), TimeUnit.NANOSECONDS)) {
            throw new NoTurnException(maxWait);
        }
        try {
            return send.run();
        } finally {
            turns.release();
        }
    }
}
