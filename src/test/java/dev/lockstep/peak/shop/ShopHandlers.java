package dev.lockstep.peak.shop;

import dev.lockstep.worker.spi.HandlerContext;
import dev.lockstep.worker.spi.HandlerDeployment;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.MessageHandler;
import dev.lockstep.worker.spi.QueueHandler;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.util.UUID;

/** The handlers of the shop. */
@ApplicationScoped
public class ShopHandlers extends HandlerDeployment {
    /** Writes a row for each message. */
    @ApplicationScoped
    @QueueHandler(queue = "peak-sales", concurrency = 4)
    public static class Booking implements MessageHandler<String> {
        @PersistenceContext
        private EntityManager entities;

        @Override
        public HandlerResult onMessage(String id, HandlerContext context) {
            entities.persist(new Sale(id + " " + UUID.randomUUID(), "booked"));
            return HandlerResult.completed();
        }
    }

    /** Flushes, and takes part in a round. A message names the round and a method of the context. */
    @ApplicationScoped
    @QueueHandler(queue = "peak-calls", concurrency = 20)
    public static class Calling implements MessageHandler<String> {
        @PersistenceContext
        private EntityManager entities;

        @Override
        public HandlerResult onMessage(String round, HandlerContext context) throws Exception {
            entities.persist(new Sale(UUID.randomUUID().toString(), round));
            entities.flush();
            String method = context.message().partition();
            Round.of(round).call(method, ApiCalls.ofHandler(method, round, context));
            return HandlerResult.completed();
        }
    }

    @ApplicationScoped
    @QueueHandler(queue = "peak-started")
    public static class Started extends Idle {
    }

    @ApplicationScoped
    @QueueHandler(queue = "peak-stopped", group = "late", startOnDeployment = false)
    public static class Stopped extends Idle {
    }

    public abstract static class Idle implements MessageHandler<String> {
        @Override
        public HandlerResult onMessage(String text, HandlerContext context) {
            return HandlerResult.completed();
        }
    }
}
