package dev.lockstep.bench.lists;

import dev.lockstep.step.Json;
import dev.lockstep.step.Push;
import dev.lockstep.worker.spi.HandlerContext;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.ListHandler;
import dev.lockstep.worker.spi.Message;
import dev.lockstep.worker.spi.QueueHandler;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Handlers that take lists. They have their own package, because a baseline from before lists cannot load them. */
@NullMarked
public final class ListHandlers {
    private ListHandlers() {
    }

    /** For each message, it inserts a row with a statement of its own, and pushes on. */
    public abstract static class Job implements ListHandler<Message> {
        @Override
        public HandlerResult onMessages(List<Message> messages, HandlerContext context) {
            for (Message message : messages) {
                insert(message, context);
                context.push(Push.to(message.queue() + "_next", new Json(message.payload())));
            }
            return HandlerResult.completed();
        }

        void insert(Message message, HandlerContext context) {
            context.execute("insert into " + message.queue() + " (job) values (?)", message.transactionId());
        }
    }

    @ApplicationScoped
    @QueueHandler(queue = "jobs_lists", concurrency = 16, messagesPerTransaction = 16)
    public static class Sql extends Job {
    }

    public abstract static class JpaJob extends Job {
        @PersistenceContext(unitName = "lockstep")
        private EntityManager entities;

        @Override
        void insert(Message message, HandlerContext context) {
            entities.persist(JobRow.of(message.queue(), message.transactionId()));
        }
    }

    @ApplicationScoped
    @QueueHandler(queue = "jobs_jpa_16", concurrency = 16, messagesPerTransaction = 16)
    public static class Jpa extends JpaJob {
    }

    /** One message in each transaction. */
    @ApplicationScoped
    @QueueHandler(queue = "jobs_jpa", concurrency = 16)
    public static class JpaAlone extends JpaJob {
    }
}
