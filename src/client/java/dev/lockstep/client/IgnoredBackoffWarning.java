package dev.lockstep.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.NullMarked;

/** Warns once if a consumer has the default back-off, although its queue has a different {@code retryBackoff}. */
@NullMarked
final class IgnoredBackoffWarning {
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private final Calls calls;
    private final String queue;
    private final Subscription usual;
    private final AtomicBoolean isDue;

    IgnoredBackoffWarning(Calls calls, Subscription subscription) {
        this.calls = calls;
        this.queue = subscription.queue();
        this.usual = Subscription.to(queue, "");
        this.isDue = new AtomicBoolean(usual.firstDelay().equals(subscription.firstDelay())
            && usual.maxDelay().equals(subscription.maxDelay()));
    }

    /** Starts the check in the background after the first pop, which shows that the server is up and has the queue. */
    void notePop() {
        if (isDue.getAndSet(false)) {
            Thread thread = new Thread(this::check, "lockstep-advice-of-" + queue);
            thread.setDaemon(true);
            thread.start();
        }
    }

    private void check() {
        try {
            JsonNode found = new RepeatableCalls(calls.aside().with(Duration.ZERO).waitingAtMost(PATIENCE))
                .get("/api/v1/resources/queues/" + Calls.encoded(queue) + "?limit=1");
            JsonNode backoff = ResponseJson.value(found.required("options")).tree().path("retryBackoff");
            if (backoff.path("initialMs").asLong() > 0 && !isLikeDefault(backoff)) {
                ConsumerContext.LOG.log(Level.WARNING, "Queue " + queue + ": this consumer ignores the queue's retryBackoff " + backoff
                    + ". After a failure it waits 1 second, doubling up to 1 minute. Use Subscription.backoffOfQueue() or backoff(first,"
                    + " longest), or set retryDelay and maxRetryDelay of a @LockstepListener");
            }
        } catch (RuntimeException e) {
            ConsumerContext.LOG.log(Level.DEBUG, "Queue " + queue + ": its retryBackoff could not be read", e);
        }
    }

    private boolean isLikeDefault(JsonNode backoff) {
        return backoff.path("initialMs").asLong() == usual.firstDelay().toMillis() && backoff.path("factor").asDouble() == 2
            && backoff.path("maxMs").asLong() == usual.maxDelay().toMillis();
    }
}
