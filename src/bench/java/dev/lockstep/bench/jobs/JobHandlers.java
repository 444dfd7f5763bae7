package dev.lockstep.bench.jobs;

import dev.lockstep.step.Json;
import dev.lockstep.step.Push;
import dev.lockstep.worker.spi.HandlerContext;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.Message;
import dev.lockstep.worker.spi.MessageHandler;
import dev.lockstep.worker.spi.Mode;
import dev.lockstep.worker.spi.QueueHandler;
import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import javax.sql.DataSource;

/** The handlers that are compared with other systems. Each inserts a row into the table that is named like its queue, and pushes on. */
public final class JobHandlers {
    private JobHandlers() {
    }

    /** What all of them do. */
    public abstract static class Job implements MessageHandler<Message> {
        @Override
        public HandlerResult onMessage(Message message, HandlerContext context) {
            work();
            insert("insert into " + message.queue() + " (job) values (?)", message.transactionId(), context);
            context.push(Push.to(message.queue() + "_next", new Json(message.payload())).partition(next(message)));
            return HandlerResult.completed();
        }

        void work() {
        }

        void insert(String sql, String job, HandlerContext context) {
            context.execute(sql, job);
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

    /** For a partition of each message. Each follow-up creates a partition too. */
    @ApplicationScoped
    @QueueHandler(queue = "jobs_scattered", concurrency = 16)
    public static class Scattered extends Job {
    }

    /** For a work queue whose follow-ups go to another. */
    @ApplicationScoped
    @QueueHandler(queue = "jobs_queues", concurrency = 16)
    public static class Queues extends Job {
    }

    /** One slot, whose ten follow-ups go to the same work queue as those of {@link Queues}. */
    @ApplicationScoped
    @QueueHandler(queue = "jobs_burst", concurrency = 1)
    public static class Alone implements MessageHandler<Message> {
        @Override
        public HandlerResult onMessage(Message message, HandlerContext context) {
            context.execute("insert into jobs_burst (job) values (?)", message.transactionId());
            for (int i = 0; i < 10; i++) {
                context.push(Push.to("jobs_queues_next", new Json(message.payload())));
            }
            return HandlerResult.completed();
        }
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

    /** For a work queue whose jobs are members of a bundle. */
    @ApplicationScoped
    @QueueHandler(queue = "jobs_members", concurrency = 16)
    public static class Members extends Single {
    }

    /** For a work queue whose jobs wait 20 ms. */
    @ApplicationScoped
    @QueueHandler(queue = "jobs_slow", concurrency = 16)
    public static class Slow extends Single {
        @Override
        void work() {
            LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
        }
    }

    /** The same in regular mode, where the row has a commit of its own. */
    @ApplicationScoped
    @QueueHandler(queue = "jobs_regular", concurrency = 16, mode = Mode.REGULAR)
    public static class Regular extends Slow {
        @Resource(lookup = "java:/jdbc/lockstep")
        private DataSource database;

        @Override
        void insert(String sql, String job, HandlerContext context) {
            try (Connection connection = database.getConnection(); PreparedStatement insert = connection.prepareStatement(sql)) {
                insert.setString(1, job);
                insert.execute();
            } catch (SQLException e) {
                throw new IllegalStateException(e);
            }
        }
    }
}
