package dev.lockstep.history;

import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.json.WireTime;
import dev.lockstep.platform.rest.Parameters;
import dev.lockstep.platform.security.AccessLevel;
import dev.lockstep.platform.security.CurrentCaller;
import dev.lockstep.platform.security.QueueFrom;
import dev.lockstep.platform.security.QueueFrom.Source;
import dev.lockstep.platform.security.RequiredLevel;
import dev.lockstep.transaction.RecordedPart;
import dev.lockstep.transaction.RecordedStep;
import dev.lockstep.transaction.StepHistoryRepository;
import dev.lockstep.transaction.StepHistoryRepository.Page;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.UUID;

/** {@code /api/v1/steps}: what steps did, while steps are recorded. */
@Path("/api/v1/steps")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@RequiredLevel(AccessLevel.READ_ONLY)
@QueueFrom(Source.NOWHERE)
public class StepResource {
    private static final int LIMIT = 50;
    private static final int MAX_LIMIT = 200;

    @Inject
    private StepHistoryRepository history;
    @Inject
    private CurrentCaller caller;
    @Inject
    private Transactions transactions;

    /**
     * Steps, the newest first.
     *
     * @param recorded whether new steps are recorded
     * @param next what the next page sends as {@code before}; null if none follow
     */
    public record Steps(boolean recorded, List<StepView> steps, String next) {
    }

    /**
     * What a step did.
     *
     * @param author the subject of its token, null without one
     * @param reason why it was refused, with the error in words; null if it was applied
     */
    public record StepView(String id, String createdAt, String author, String reason, String error, List<RecordedPart> parts) {
        static StepView of(RecordedStep step, List<RecordedPart> parts) {
            return new StepView(Long.toString(step.id()), WireTime.micros(step.createdAt()), step.author(), step.reason(), step.error(),
                parts);
        }
    }

    /** The newest steps, or those of one message. */
    @GET
    public Steps list(@QueryParam("partitionId") String partitionId, @QueryParam("transactionId") String transactionId,
                      @QueryParam("before") String before, @QueryParam("limit") String limit) {
        String partition = Parameters.name(partitionId);
        String message = Parameters.name(transactionId);
        if ((partition == null) != (message == null)) {
            throw new Refusal(ErrorCode.BAD_REQUEST, "a message is named by partitionId and transactionId together");
        }
        int atMost = (int) Parameters.limit(limit, LIMIT, MAX_LIMIT);
        long end = Parameters.number("before", before, Long.MAX_VALUE);
        return transactions.call(() -> {
            UUID tenant = caller.get().tenant();
            Page page = partition == null ? history.before(tenant, end, atMost)
                : history.ofMessage(tenant, Parameters.partitionId(partition).orElse(0), message, end, atMost);
            return new Steps(history.isOn(), views(tenant, page.steps()), page.next() == null ? null : Long.toString(page.next()));
        });
    }

    @GET
    @Path("{id}")
    public StepView step(@PathParam("id") String id) {
        UUID tenant = caller.get().tenant();
        return transactions.call(() -> views(tenant, history.find(tenant, Parameters.partitionId(id).orElse(0)).stream().toList())).stream()
            .findFirst().orElseThrow(() -> new Refusal(ErrorCode.NOT_FOUND, "there is no such step, or it is older than what is kept"));
    }

    private List<StepView> views(UUID tenant, List<RecordedStep> steps) {
        return history.parts(tenant, steps).entrySet().stream().map(step -> StepView.of(step.getKey(), step.getValue())).toList();
    }
}
