package dev.lockstep.client.internal.consumer;

import dev.lockstep.worker.spi.HandlerResult;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** How one transaction of a handler has ended. */
@NullMarked
sealed interface Attempt {
    record Committed(List<Leased> messages) implements Attempt {
    }

    /** The transaction did not begin, or its ack has failed. The handler was not called. */
    record NotAcked(Throwable failure) implements Attempt {
    }

    /** The handler has returned another result than {@code completed}. */
    record Declined(@Nullable HandlerResult result) implements Attempt {
    }

    record Failed(Throwable failure) implements Attempt {
    }

    /** The transaction has had a conflict or lost its connection, which is no fault of the message. */
    record Disrupted(Throwable failure, boolean mayHaveCommitted) implements Attempt {
    }

    /** A list of several messages has not succeeded, for whatever reason. */
    record ListFailed(List<Leased> messages, Throwable failure, boolean mayHaveCommitted) implements Attempt {
    }

    /** The call was interrupted by a stop or at its timeout. Its thread has nothing left to settle. */
    record Abandoned() implements Attempt {
    }
}
