package dev.lockstep.peak.shop;

import dev.lockstep.step.Lockstep;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.worker.spi.HandlerContext;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.MessageHandler;
import dev.lockstep.worker.spi.QueueHandler;
import jakarta.ejb.EJB;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.inject.Inject;
import org.jspecify.annotations.NullMarked;

/** Runs actions in transactional observers. */
@NullMarked
@ApplicationScoped
public class Observers {
    record OnSuccess(Runnable action) {
    }

    record OnFailure(Runnable action) {
    }

    void succeeded(@Observes(during = TransactionPhase.AFTER_SUCCESS) OnSuccess event) {
        event.action().run();
    }

    void failed(@Observes(during = TransactionPhase.AFTER_FAILURE) OnFailure event) {
        event.action().run();
    }

    /** After its commit, pushes to the queue that the message names. */
    @ApplicationScoped
    @QueueHandler(queue = "peak-announced")
    public static class Announcing implements MessageHandler<String> {
        @Inject
        private Event<Object> events;
        @EJB(lookup = Lockstep.JNDI_NAME)
        private Lockstep lockstep;

        @Override
        public HandlerResult onMessage(String queue, HandlerContext context) {
            events.fire(new OnSuccess(() -> lockstep.apply(new Step().push(Push.to(queue, 1).partition("p")))));
            return HandlerResult.completed();
        }
    }
}
