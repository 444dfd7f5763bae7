package dev.lockstep.bench.jobs;

import dev.lockstep.step.Json;
import dev.lockstep.step.Push;
import dev.lockstep.worker.spi.HandlerContext;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.ListHandler;
import dev.lockstep.worker.spi.Message;
import dev.lockstep.worker.spi.MessageHandler;
import dev.lockstep.worker.spi.QueueHandler;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;

/** The handlers that are compared with other systems. Each inserts a row into the table that is named like its queue, and pushes on. */
public final class JobHandlers {
    private JobHandlers() {
    }

    /** What those do that take single messages. */
    public abstract static class Job implements MessageHandler<Message> {
        @Override
        public HandlerResult onMessage(Message message, HandlerContext context) {
            context.execute("insert into " + message.queue() + " (job) values (?)", message.transactionId());
            context.push(Push.to(message.queue() + "_next", new Json(message.payload())).partition(next(message)));
            return HandlerResult.completed();
        }

        String next(Message message) {
            return message.partition();
        }
    }

    /** For 100 partitions. */
    @ApplicationScoped
    @QueueHandler(queue = "jobs_ordered", concurrency = 16)
    public static class Ordered extends Job {
    }

    /** For a work queue whose follow-ups go to 100 partitions. */
    @ApplicationScoped
    @QueueHandler(queue = "jobs_single", concurrency = 16)
    public static class Single extends Job {
        @Override
        String next(Message message) {
            return "p" + message.offset() % 100;
        }
    }

    /** For lists from a work queue. Each row has a statement of its own. */
    @ApplicationScoped
    @QueueHandler(queue = "jobs_lists", concurrency = 16, messagesPerTransaction = 16)
    public static class Lists implements ListHandler<Message> {
        @Override
        public HandlerResult onMessages(List<Message> messages, HandlerContext context) {
            for (Message message : messages) {
                context.execute("insert into " + message.queue() + " (job) values (?)", message.transactionId());
                context.push(Push.to(message.queue() + "_next", new Json(message.payload())));
            }
            return HandlerResult.completed();
        }
    }
}
