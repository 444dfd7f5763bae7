package dev.lockstep.worker;

import dev.lockstep.internal.CallState;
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
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Counts the events of messages at handlers. */
@ApplicationScoped
public class HandlerMetrics {
    private static final String NO_HANDLER = "none";

    @Inject
    private Metrics metrics;
    private final Set<CallState> running = ConcurrentHashMap.newKeySet();
    /** By the name of the class, so that no deployment is kept. Finding a counter by its labels costs more than counting. */
    private final Map<String, Map<WorkerEvent.Kind, Counter>> counters = new ConcurrentHashMap<>();

    void start(@Observes @Initialized(ApplicationScoped.class) Object started) {
        // creates the bean, so that the metrics exist before there is anything to count
    }

    @PostConstruct
    void register() {
        metrics.gauge("lockstep.worker.running", "Handlers that work on a message", running::size);
        metrics.gauge("lockstep.worker.oldest.running.seconds", "The age of the oldest running call of a handler",
            () -> running.stream().mapToLong(call -> call.age().toMillis()).max().orElse(0) / 1000.0);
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

    void begin(CallState call) {
        running.add(call);
    }

    void end(CallState call) {
        running.remove(call);
    }
}
