package dev.lockstep.platform.metrics;

import dev.lockstep.platform.cell.Cell;
import dev.lockstep.platform.cell.ServerWide;
import dev.lockstep.platform.contention.LockWait;
import dev.lockstep.platform.contention.PostponedException;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.RetryAfter;
import dev.lockstep.platform.metrics.Metrics.EnumCounter;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Timer;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.container.PreMatching;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.ext.Provider;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

/**
 * Counts the responses by kind of call and status, and measures the time until each response is ready. Refused calls count too, and a
 * waiting pop counts when it is answered.
 */
@Provider
@PreMatching
@Priority(0)
@ServerWide
@ApplicationScoped
public class RequestMetrics implements ContainerRequestFilter, ContainerResponseFilter {
    private static final String START = "lockstep.start";
    private static final Duration[] BUCKETS = LongStream.of(1, 2, 5, 10, 25, 50, 100, 250, 500, 1000, 2500, 5000, 10_000, 30_000, 60_000)
        .mapToObj(Duration::ofMillis).toArray(Duration[]::new);

    private record Key(String cell, String call, int status) {
    }

    /** Why a call got 429. */
    private enum Refused { OVERLOADED, QUEUE_FULL }

    private final Map<Key, Counter> responses = new ConcurrentHashMap<>();
    private final Map<String, EnumCounter<Refused>> refused = new ConcurrentHashMap<>();
    private final Map<Key, Timer> times = new ConcurrentHashMap<>();

    @Inject
    private Metrics metrics;

    /** Registers the counters at zero, because Prometheus does not count the first value of a series as an increase. */
    void start(@Observes @Initialized(ApplicationScoped.class) Object started) {
        Cell.all().forEach(cell -> cell.run(this::refusals));
    }

    @Override
    public void filter(ContainerRequestContext request) {
        // a request that was postponed has begun earlier
        if (!LockWait.isRetry()) {
            request.setProperty(START, System.nanoTime());
        }
    }

    @Override
    public void filter(ContainerRequestContext request, ContainerResponseContext response) {
        if (response.getStatus() != PostponedException.STATUS && request.getProperty(START) instanceof Long start) {
            request.removeProperty(START);
            String call = CallNames.of(request);
            responses.computeIfAbsent(new Key(Cell.label(), call, response.getStatus()), this::counter).increment();
            times.computeIfAbsent(new Key(Cell.label(), call, 0), this::histogram).record(System.nanoTime() - start, TimeUnit.NANOSECONDS);
            if (response.getStatus() == ErrorCode.OVERLOADED.status()) {
                boolean isFull = response.getHeaders().getFirst(HttpHeaders.RETRY_AFTER) instanceof RetryAfter retry
                    && retry.why() == ErrorCode.QUEUE_FULL;
                refusals().add(isFull ? Refused.QUEUE_FULL : Refused.OVERLOADED);
            }
        }
    }

    private EnumCounter<Refused> refusals() {
        return refused.computeIfAbsent(Cell.label(), cell -> metrics.counter("lockstep.requests.refused",
            "Requests answered with status 429", "reason", Refused.class));
    }

    private Counter counter(Key key) {
        return metrics.counter("lockstep.requests", "Requests answered", "call", key.call(), "status", Integer.toString(key.status()));
    }

    private Timer histogram(Key key) {
        return metrics.histogram("lockstep.request", "Time from a request's arrival to its response", BUCKETS, "call", key.call());
    }
}
