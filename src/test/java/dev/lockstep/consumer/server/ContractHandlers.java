package dev.lockstep.consumer.server;

import dev.lockstep.worker.spi.HandlerContext;
import dev.lockstep.worker.spi.HandlerDeployment;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.ListHandler;
import dev.lockstep.worker.spi.MessageHandler;
import dev.lockstep.worker.spi.Mode;
import dev.lockstep.worker.spi.QueueHandler;
import dev.lockstep.worker.spi.Retry;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.stream.Stream;

/** A handler for each variant. */
@ApplicationScoped
public class ContractHandlers extends HandlerDeployment {
    /** Starts the handler of a queue, or stops it if the concurrency is 0. */
    public void run(String queue, int concurrency) {
        Class<?> handler = Stream.of(ContractHandlers.class.getDeclaredClasses())
            .filter(type -> type.isAnnotationPresent(QueueHandler.class)
                && type.getAnnotation(QueueHandler.class).queue().equals(queue)).findAny().orElseThrow();
        if (concurrency == 0) {
            stop(handler);
        } else {
            setConcurrency(handler, concurrency);
            start(handler);
        }
    }

    public abstract static class Base implements MessageHandler<String> {
        @Inject
        private ServerJobs jobs;

        @Override
        public HandlerResult onMessage(String text, HandlerContext context) throws Exception {
            return jobs.run(List.of(text), context);
        }
    }

    public abstract static class ListBase implements ListHandler<String> {
        @Inject
        private ServerJobs jobs;

        @Override
        public HandlerResult onMessages(List<String> texts, HandlerContext context) throws Exception {
            return jobs.run(texts, context);
        }
    }

    @ApplicationScoped
    @QueueHandler(queue = "handler-regular-work", mode = Mode.REGULAR, startOnDeployment = false,
        retry = @Retry(delayMillis = 20, maxDelayMillis = 3_600_000))
    public static class RegularWork extends Base {
    }

    @ApplicationScoped
    @QueueHandler(queue = "handler-regular-ordered", mode = Mode.REGULAR, startOnDeployment = false,
        retry = @Retry(delayMillis = 20, maxDelayMillis = 3_600_000))
    public static class RegularOrdered extends Base {
    }

    @ApplicationScoped
    @QueueHandler(queue = "handler-regular-batch-work", mode = Mode.REGULAR, maxInFlight = 10, startOnDeployment = false,
        retry = @Retry(delayMillis = 20, maxDelayMillis = 3_600_000))
    public static class RegularBatchWork extends Base {
    }

    @ApplicationScoped
    @QueueHandler(queue = "handler-regular-batch-ordered", mode = Mode.REGULAR, maxInFlight = 10, startOnDeployment = false,
        retry = @Retry(delayMillis = 20, maxDelayMillis = 3_600_000))
    public static class RegularBatchOrdered extends Base {
    }

    @ApplicationScoped
    @QueueHandler(queue = "handler-regular-runs-ordered", mode = Mode.REGULAR, messagesPerAck = 16, startOnDeployment = false,
        retry = @Retry(delayMillis = 20, maxDelayMillis = 3_600_000))
    public static class RegularRunsOrdered extends Base {
    }

    @ApplicationScoped
    @QueueHandler(queue = "handler-jdbc-work", messagesPerTransaction = 16, startOnDeployment = false,
        retry = @Retry(delayMillis = 20, maxDelayMillis = 3_600_000))
    public static class JdbcWork extends Base {
    }

    @ApplicationScoped
    @QueueHandler(queue = "handler-jdbc-ordered", messagesPerTransaction = 16, startOnDeployment = false,
        retry = @Retry(delayMillis = 20, maxDelayMillis = 3_600_000))
    public static class JdbcOrdered extends Base {
    }

    @ApplicationScoped
    @QueueHandler(queue = "handler-jpa-work", startOnDeployment = false,
        retry = @Retry(delayMillis = 20, maxDelayMillis = 3_600_000))
    public static class JpaWork extends Base {
    }

    @ApplicationScoped
    @QueueHandler(queue = "handler-jpa-ordered", startOnDeployment = false,
        retry = @Retry(delayMillis = 20, maxDelayMillis = 3_600_000))
    public static class JpaOrdered extends Base {
    }

    @ApplicationScoped
    @QueueHandler(queue = "handler-lists-jdbc-work", messagesPerTransaction = 16, startOnDeployment = false,
        retry = @Retry(delayMillis = 20, maxDelayMillis = 3_600_000))
    public static class ListJdbcWork extends ListBase {
    }

    @ApplicationScoped
    @QueueHandler(queue = "handler-lists-jdbc-ordered", messagesPerTransaction = 16, startOnDeployment = false,
        retry = @Retry(delayMillis = 20, maxDelayMillis = 3_600_000))
    public static class ListJdbcOrdered extends ListBase {
    }

    @ApplicationScoped
    @QueueHandler(queue = "handler-lists-jpa-work", messagesPerTransaction = 16, startOnDeployment = false,
        retry = @Retry(delayMillis = 20, maxDelayMillis = 3_600_000))
    public static class ListJpaWork extends ListBase {
    }

    @ApplicationScoped
    @QueueHandler(queue = "handler-lists-jpa-ordered", messagesPerTransaction = 16, startOnDeployment = false,
        retry = @Retry(delayMillis = 20, maxDelayMillis = 3_600_000))
    public static class ListJpaOrdered extends ListBase {
    }

    @ApplicationScoped
    @QueueHandler(queue = "handler-regular-timed-work", mode = Mode.REGULAR, timeout = "5s", startOnDeployment = false,
        retry = @Retry(delayMillis = 20, maxDelayMillis = 3_600_000))
    public static class TimedRegularWork extends Base {
    }

    @ApplicationScoped
    @QueueHandler(queue = "handler-regular-timed-ordered", mode = Mode.REGULAR, timeout = "5s", startOnDeployment = false,
        retry = @Retry(delayMillis = 20, maxDelayMillis = 3_600_000))
    public static class TimedRegularOrdered extends Base {
    }

    @ApplicationScoped
    @QueueHandler(queue = "handler-jdbc-timed-work", timeout = "5s", startOnDeployment = false,
        retry = @Retry(delayMillis = 20, maxDelayMillis = 3_600_000))
    public static class TimedJdbcWork extends Base {
    }

    @ApplicationScoped
    @QueueHandler(queue = "handler-jdbc-timed-ordered", timeout = "5s", startOnDeployment = false,
        retry = @Retry(delayMillis = 20, maxDelayMillis = 3_600_000))
    public static class TimedJdbcOrdered extends Base {
    }

    @ApplicationScoped
    @QueueHandler(queue = "handler-lists-jdbc-timed-work", messagesPerTransaction = 16, timeout = "5s", startOnDeployment = false,
        retry = @Retry(delayMillis = 20, maxDelayMillis = 3_600_000))
    public static class TimedListWork extends ListBase {
    }

    @ApplicationScoped
    @QueueHandler(queue = "handler-lists-jdbc-timed-ordered", messagesPerTransaction = 16, timeout = "5s", startOnDeployment = false,
        retry = @Retry(delayMillis = 20, maxDelayMillis = 3_600_000))
    public static class TimedListOrdered extends ListBase {
    }
}
