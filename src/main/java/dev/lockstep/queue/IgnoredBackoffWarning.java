package dev.lockstep.queue;

import dev.lockstep.platform.job.AdviceJob;
import dev.lockstep.platform.security.Caller;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import org.jspecify.annotations.NullMarked;

/** Warns if a handler has the default back-off, although its queue has a different {@code retryBackoff}. */
@NullMarked
@ApplicationScoped
public class IgnoredBackoffWarning {
    private static final long DEFAULT_FIRST_MS = 1000;
    private static final double DEFAULT_FACTOR = 2;
    private static final long DEFAULT_MAX_MS = 60_000;

    @Inject
    private AdviceJob advice;
    @Inject
    private QueueRepository queues;

    /** Checks a handler with this back-off, in the background. */
    public void check(String handler, String queue, long firstMs, double factor, long maxMs) {
        if (isDefault(firstMs, factor, maxMs)) {
            advice.check(() -> queues.find(Caller.DEFAULT_TENANT, queue).flatMap(found -> found.options().backoff())
                .filter(backoff -> backoff.initialMs() > 0 && !isDefault(backoff.initialMs(), backoff.factor(), backoff.maxMs()))
                .map(backoff -> "The handler " + handler + " ignores the retryBackoff of the queue " + queue + ": after a failure it waits"
                    + " 1 second, doubling up to 1 minute. To wait as the queue says, give it retry = @Retry(delayMillis = "
                    + backoff.initialMs() + ", multiplier = " + backoff.factor() + ", maxDelayMillis = " + backoff.maxMs()
                    + "), or a message-driven bean redeliveryDelay, redeliveryMultiplier and maxRedeliveryDelay"));
        }
    }

    private static boolean isDefault(long firstMs, double factor, long maxMs) {
        return firstMs == DEFAULT_FIRST_MS && factor == DEFAULT_FACTOR && maxMs == DEFAULT_MAX_MS;
    }
}
