package dev.lockstep.worker;

import dev.lockstep.platform.metrics.Metrics;
import dev.lockstep.worker.spi.WorkerEvent;
import io.micrometer.core.instrument.Counter;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** Counts the events of messages at handlers. */
@ApplicationScoped
public class HandlerMetrics {
    private static final String NO_HANDLER = "none";

    @Inject
    private Metrics metrics;
    private final AtomicInteger running = new AtomicInteger();
    /** By the name of the class, so that no deployment is kept. Finding a counter by its labels costs more than counting. */
    private final Map<String, Map<WorkerEvent.Kind, Counter>> counters = new ConcurrentHashMap<>();

    void start(@Observes @Initialized(ApplicationScoped.class) Object started) {
        // creates the bean, so that the metrics exist before there is anything to count
    }

    @PostConstruct
    void register() {
        metrics.gauge("lockstep.worker.running", "Handlers that work on a message", running::get);
        for (WorkerEvent.Kind kind : WorkerEvent.Kind.values()) {
            counter(NO_HANDLER, kind);
        }
    }

    void count(Class<?> handler, WorkerEvent.Kind kind) {
        counters.computeIfAbsent(handler.getName(), name -> new ConcurrentHashMap<>())
            .computeIfAbsent(kind, any -> counter(Metrics.label(handler.getSimpleName()), kind)).increment();
    }

    private Counter counter(String handler, WorkerEvent.Kind kind) {
        return metrics.counter("lockstep.worker.messages", "Events of messages at handlers", "handler", handler,
            "event", kind.name().toLowerCase(Locale.ROOT));
    }

    void begin() {
        running.incrementAndGet();
    }

    void end() {
        running.decrementAndGet();
    }
}
