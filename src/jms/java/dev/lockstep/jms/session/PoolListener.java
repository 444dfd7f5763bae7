package dev.lockstep.jms.session;

import dev.lockstep.jms.broker.Provider;
import jakarta.jms.ExceptionListener;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The exception listener that pooled-jms sets. It closes the connection, and then calls the application's listener. */
@NullMarked
final class PoolListener {
    private PoolListener() {
    }

    /** Returns the application's listener in place of the pool's, and any other listener as it is. */
    static @Nullable ExceptionListener bypass(@Nullable ExceptionListener listener) {
        if (listener == null || !listener.getClass().getName().startsWith("org.messaginghub.pooled.jms.")) {
            return listener;
        }
        try {
            return (ExceptionListener) listener.getClass().getMethod("getParentExceptionListener").invoke(listener);
        } catch (ReflectiveOperationException e) {
            Provider.LOG.log(System.Logger.Level.WARNING, "This version of pooled-jms hides the ExceptionListener of the application", e);
            return null;
        }
    }
}
