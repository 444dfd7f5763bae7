package dev.lockstep.client.internal.consumer;

import java.lang.ref.WeakReference;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The exception of a job whose ack waits in a batch. A thousand acks may wait, and each exception may hold much memory. */
@NullMarked
final class WeakCause {
    private final WeakReference<Throwable> original;
    private final @Nullable String message;

    WeakCause(Throwable cause) {
        this.original = new WeakReference<>(cause);
        this.message = cause.getMessage();
    }

    /** Returns the exception, or another with its message if it has been collected. */
    Throwable get() {
        return Objects.requireNonNullElseGet(original.get(), () -> new RuntimeException(message));
    }
}
