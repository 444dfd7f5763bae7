package dev.lockstep.spring;

import dev.lockstep.worker.spi.Message;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Prepares the thread of a {@link LockstepListener} or a transactional JMS listener before its transaction begins, for example by setting
 * Hibernate's tenant from a header. An aspect is too late for that, because it runs inside the transaction.
 *
 * <p>Each bean of this type applies to all listeners, in the order of the beans, and also in regular mode. An exception from either method
 * counts as a failed attempt of the message.
 *
 * @param <C> what the thread needs to know, such as the name of a tenant
 */
@NullMarked
public interface ListenerInterceptor<C extends @Nullable Object> {
    /**
     * Reads the context of a message, which may be null. Messages share a list only if their contexts are equal. This may be called
     * several times for one message.
     */
    C contextOf(Message message);

    /** Sets the context on the current thread. The result is closed after the commit or rollback, and after their callbacks. */
    AutoCloseable open(C context) throws Exception;
}
