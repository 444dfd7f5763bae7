package dev.lockstep.spring.internal.listener;

import dev.lockstep.client.StepHandler;
import dev.lockstep.client.internal.CallMdc;
import dev.lockstep.client.internal.ResultAcks;
import dev.lockstep.spring.ListenerInterceptor;
import dev.lockstep.spring.internal.transaction.LeakedTransaction;
import dev.lockstep.step.Step;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.Message;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.springframework.util.Assert;

/** Calls a listener outside any transaction. The consumer renews the lease meanwhile, and sends the ack over HTTP. */
@NullMarked
public record RegularListener(ListenerMethod method, List<ListenerInterceptor<?>> interceptors) implements StepHandler {
    @Override
    public Step onMessage(Message message, Delivery delivery) throws Exception {
        HandlerResult result;
        boolean hasLeaked;
        try (InterceptorScope scope = new InterceptorScope()) {
            scope.open(interceptors, message);
            result = CallMdc.aroundMethod(() -> method.call(List.of(message), delivery));
        } finally {
            hasLeaked = LeakedTransaction.rollBack();
        }
        Assert.state(!hasLeaked, "the listener left a transaction open, which was rolled back");
        ListenerObserver.recordResult(result);
        return new Step().ack(ResultAcks.of(result, delivery.ack(), reason -> {
            throw new IllegalStateException(reason);
        }));
    }
}
