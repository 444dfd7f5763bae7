package dev.lockstep.transaction;

import dev.lockstep.platform.contention.PostponedException;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.idempotency.RepeatedCallException;
import dev.lockstep.platform.metrics.CallNames;
import dev.lockstep.platform.metrics.Metrics;
import dev.lockstep.platform.rest.ErrorResponse;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.Provider;
import java.util.Locale;

/** Counts the steps of the transaction route by outcome and reason. Reasons are codes of {@code ErrorCode}. */
@Provider
@ApplicationScoped
public class StepMetrics implements ContainerResponseFilter {
    private static final String TRANSACTION = "transaction";
    private static final String NO_REASON = "none";
    private static final int CLIENT_ERROR = 400;
    private static final int SERVER_ERROR = 500;

    /** How a step ended. */
    enum Outcome { COMMITTED, REPEATED, ROLLED_BACK, REFUSED, FAILED }

    @Inject
    private Metrics meters;

    void start(@Observes @Initialized(ApplicationScoped.class) Object started) {
        // creates the bean, so that the metrics exist before the first step
    }

    @PostConstruct
    void register() {
        count(Outcome.COMMITTED, null, 0);
    }

    @Override
    public void filter(ContainerRequestContext request, ContainerResponseContext response) {
        if (!CallNames.of(request).equals(TRANSACTION) || response.getStatus() == PostponedException.STATUS) {
            return;
        }
        int status = response.getStatus();
        if (response.getHeaders().containsKey(RepeatedCallException.HEADER)) {
            count(Outcome.REPEATED, null, 1);
        } else if (response.getEntity() instanceof StepResponse step) {
            count(step.success() ? Outcome.COMMITTED : outcome(status), step.reason(), 1);
        } else if (response.getEntity() instanceof StepBatchResponse batch) {
            // a step that is sent alone counts then
            batch.decided().forEach(step -> count(step.success() ? Outcome.COMMITTED : outcome(statusAlone(step)), step.reason(), 1));
        } else if (!request.getUriInfo().getPath().endsWith("/batch")) {
            count(outcome(status), response.getEntity() instanceof ErrorResponse error ? error.code() : null, 1);
        }
    }

    private static int statusAlone(StepResponse refused) {
        return refused.reason().equals(ErrorCode.QUEUE_FULL.wireName()) ? ErrorCode.QUEUE_FULL.status() : Response.Status.OK.getStatusCode();
    }

    private static Outcome outcome(int status) {
        if (status < CLIENT_ERROR) {
            return Outcome.ROLLED_BACK;
        }
        return status < SERVER_ERROR ? Outcome.REFUSED : Outcome.FAILED;
    }

    private void count(Outcome outcome, String reason, int steps) {
        meters.counter("lockstep.steps", "Steps by outcome", "outcome", outcome.name().toLowerCase(Locale.ROOT),
            "reason", reason == null ? NO_REASON : reason).increment(steps);
    }
}
