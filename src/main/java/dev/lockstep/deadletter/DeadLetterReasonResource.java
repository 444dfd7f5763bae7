package dev.lockstep.deadletter;

import dev.lockstep.deadletter.Signatures.Reasons;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.rest.Parameters;
import dev.lockstep.platform.security.AccessLevel;
import dev.lockstep.platform.security.CurrentCaller;
import dev.lockstep.platform.security.QueueFrom;
import dev.lockstep.platform.security.QueueFrom.Source;
import dev.lockstep.platform.security.RequiredLevel;
import dev.lockstep.queue.QueueFilter;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.UUID;

/**
 * {@code /api/v1/analytics/dlq-signatures}: why messages are dead letters. A signature is the text of an error without the ids, dates and
 * numbers that differ from one message to the next.
 */
@Path("/api/v1/analytics/dlq-signatures")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@RequiredLevel(AccessLevel.READ_ONLY)
public class DeadLetterReasonResource {
    private static final int SAMPLE = 200;
    private static final int MAX_SAMPLE = 1000;

    @Inject
    private DeadLetterRepository deadLetters;
    @Inject
    private CurrentCaller caller;
    @Inject
    private Transactions transactions;

    @GET
    @QueueFrom(Source.QUERY)
    public Reasons reasons(@QueryParam("queue") String queue, @QueryParam("limit") String limit) {
        String name = Parameters.name(queue);
        if (name == null) {
            throw new Refusal(ErrorCode.BAD_REQUEST, "queue required");
        }
        long sample = Parameters.limit(limit, SAMPLE, MAX_SAMPLE);
        UUID tenant = caller.get().tenant();
        return transactions.call(() -> Reasons.of(name, deadLetters.count(tenant, name),
            deadLetters.newestFailures(tenant, QueueFilter.of(name, null, null), sample)));
    }
}
