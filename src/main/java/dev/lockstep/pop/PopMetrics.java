package dev.lockstep.pop;

import dev.lockstep.platform.metrics.CallNames;
import dev.lockstep.platform.metrics.Metrics;
import dev.lockstep.platform.metrics.Metrics.EnumCounter;
import dev.lockstep.ready.ReadinessIndex;
import dev.lockstep.ready.ReadinessIndexes;
import io.micrometer.core.instrument.Counter;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.core.Response.Status;
import jakarta.ws.rs.ext.Provider;

/** Counts the responses to pops, the messages that they deliver, and the pops that wait. */
@Provider
@ApplicationScoped
public class PopMetrics implements ContainerResponseFilter {
    private static final String POP = "pop";

    /** Refused pops are not counted. */
    enum Result { FILLED, EMPTY }

    @Inject
    private Metrics metrics;
    @Inject
    private ReadinessIndexes indexes;
    private EnumCounter<Result> pops;
    private Counter messages;

    void start(@Observes @Initialized(ApplicationScoped.class) Object started) {
        // creates the bean, so that the series exist before there is anything to count
    }

    @PostConstruct
    void register() {
        pops = metrics.counter("lockstep.pops", "Pops answered", "result", Result.class);
        messages = metrics.counter("lockstep.messages.popped", "Messages delivered");
        metrics.gauge("lockstep.pops.parked", "Pops that wait for messages",
            () -> indexes.all().stream().mapToInt(ReadinessIndex::waiting).sum());
    }

    @Override
    public void filter(ContainerRequestContext request, ContainerResponseContext response) {
        if (response.getEntity() instanceof UndeliverablePops.WithMessages delivery) {
            delivery.popSizes().forEach(size -> {
                pops.add(size == 0 ? Result.EMPTY : Result.FILLED);
                messages.increment(size);
            });
        } else if (response.getStatus() == Status.NO_CONTENT.getStatusCode() && CallNames.of(request).startsWith(POP)) {
            pops.add(Result.EMPTY);
        }
    }
}
