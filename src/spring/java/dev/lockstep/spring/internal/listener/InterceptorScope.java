package dev.lockstep.spring.internal.listener;

import dev.lockstep.spring.ListenerInterceptor;
import dev.lockstep.worker.spi.Message;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The contexts that the {@link ListenerInterceptor} beans have opened for one transaction, or for one call in regular mode. */
@NullMarked
public final class InterceptorScope implements AutoCloseable {
    private static final Log LOG = LogFactory.getLog(ListenerInterceptor.class);

    private final List<Predicate<Message>> conditions = new ArrayList<>();
    private final Deque<AutoCloseable> opened = new ArrayDeque<>();

    public void open(List<ListenerInterceptor<?>> interceptors, Message message) throws Exception {
        for (ListenerInterceptor<?> interceptor : interceptors) {
            open(interceptor, message);
        }
    }

    private <C extends @Nullable Object> void open(ListenerInterceptor<C> interceptor, Message message) throws Exception {
        C context = interceptor.contextOf(message);
        conditions.add(other -> Objects.equals(context, interceptor.contextOf(other)));
        opened.push(Objects.requireNonNull(interceptor.open(context), "ListenerInterceptor.open returned null"));
    }

    /** Whether another message has the same contexts. */
    boolean fits(Message other) {
        try {
            return conditions.stream().allMatch(condition -> condition.test(other));
        } catch (RuntimeException e) {
            // it throws again before the message's own transaction, where the failure counts
            return false;
        }
    }

    /** A failure is only logged, because the outcome of the message is already decided. */
    @Override
    public void close() {
        for (AutoCloseable context : opened) {
            try {
                context.close();
            } catch (Exception e) {
                LOG.warn("The context of a ListenerInterceptor could not be closed", e);
            }
        }
    }
}
