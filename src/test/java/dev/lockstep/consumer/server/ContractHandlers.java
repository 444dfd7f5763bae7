package dev.lockstep.consumer.server;

import dev.lockstep.worker.spi.HandlerContext;
import dev.lockstep.worker.spi.HandlerDeployment;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.MessageHandler;
import dev.lockstep.worker.spi.Mode;
import dev.lockstep.worker.spi.QueueHandler;
import dev.lockstep.worker.spi.Retry;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.stream.Stream;

/** A handler for each variant. */
@ApplicationScoped
public class ContractHandlers extends HandlerDeployment {
    /** Starts the handler of a queue, or stops it if the concurrency is 0. */
    public void run(String queue, int concurrency) {
        Class<?> handler = Stream.of(ContractHandlers.class.getDeclaredClasses())
            .filter(type -> type != Base.class && type.getAnnotation(QueueHandler.class).queue().equals(queue)).findAny().orElseThrow();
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
            if (text.contains("set local")) {
                // a handler may mix SQL through its context with SQL through a data source
                context.execute("delete from public.consumer_row where false");
            }
            return jobs.run(context.message().queue(), text, context.attempt());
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
    @QueueHandler(queue = "handler-jdbc-work", startOnDeployment = false,
        retry = @Retry(delayMillis = 20, maxDelayMillis = 3_600_000))
    public static class JdbcWork extends Base {
    }

    @ApplicationScoped
    @QueueHandler(queue = "handler-jdbc-ordered", startOnDeployment = false,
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
    @QueueHandler(queue = "handler-shared-jdbc-work", messagesPerTransaction = 16, startOnDeployment = false,
        retry = @Retry(delayMillis = 20, maxDelayMillis = 3_600_000))
    public static class SharedJdbcWork extends Base {
    }

    @ApplicationScoped
    @QueueHandler(queue = "handler-shared-jdbc-ordered", messagesPerTransaction = 16, startOnDeployment = false,
        retry = @Retry(delayMillis = 20, maxDelayMillis = 3_600_000))
    public static class SharedJdbcOrdered extends Base {
    }

    @ApplicationScoped
    @QueueHandler(queue = "handler-shared-jpa-work", messagesPerTransaction = 16, startOnDeployment = false,
        retry = @Retry(delayMillis = 20, maxDelayMillis = 3_600_000))
    public static class SharedJpaWork extends Base {
    }

    @ApplicationScoped
    @QueueHandler(queue = "handler-shared-jpa-ordered", messagesPerTransaction = 16, startOnDeployment = false,
        retry = @Retry(delayMillis = 20, maxDelayMillis = 3_600_000))
    public static class SharedJpaOrdered extends Base {
    }
}
