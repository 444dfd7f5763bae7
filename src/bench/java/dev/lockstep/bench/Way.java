package dev.lockstep.bench;

import java.time.Duration;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/** A way to send or to consume, for {@link WaysBenchmark}. Its name is also part of the names of its queues. */
@NullMarked
record Way(String name, Opener opener) {
    enum Shape {
        WORK_1(false, 1), WORK_16(false, 16), PARTITION_1(true, 1), PARTITION_16(true, 16);

        final boolean isOrdered;
        final int threads;

        Shape(boolean isOrdered, int threads) {
            this.isOrdered = isOrdered;
            this.threads = threads;
        }

        String queueOf(String way) {
            return way + "-" + name().toLowerCase(Locale.ROOT);
        }
    }

    interface Opener {
        Turns open(Bench bench, String queue, Shape shape) throws Exception;
    }

    /** A way that is set up on its queue, and rests between its turns. */
    interface Turns {
        /** Moves messages for about so long. */
        Totals take(String payload, Duration length) throws Exception;

        void close() throws Exception;
    }
}
