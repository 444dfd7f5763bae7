package dev.lockstep.deadletter;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.lockstep.deadletter.ReplayService.Replay;
import dev.lockstep.deadletter.ReplayService.Target;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.LimitRefusal;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.json.JsonBody;
import dev.lockstep.platform.json.JsonValue;
import dev.lockstep.platform.json.RequestReader;
import dev.lockstep.platform.maintenance.Switch;
import dev.lockstep.platform.maintenance.Switches;
import dev.lockstep.platform.rest.ErrorResponse;
import dev.lockstep.platform.security.CurrentCaller;
import dev.lockstep.platform.security.Right;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.validation.constraints.Pattern;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.nio.charset.StandardCharsets;
import java.util.function.Function;

/** The requests and responses of the two routes that replay a dead letter (contract section F.1). */
@ApplicationScoped
public class ReplayResponses {
    private static final String NOT_BLANK = "(?Us).*\\S.*";
    private static final String BLANK = "queue and partition must not be empty";

    @Inject
    private RequestReader requests;
    @Inject
    private Switches switches;
    @Inject
    private Transactions transactions;
    @Inject
    private CurrentCaller caller;

    /** The body, which may be empty; names are trimmed. A message for one group stays in its partition, where the group has its place. */
    record Request(@Pattern(regexp = NOT_BLANK, message = BLANK) String queue,
                   @Pattern(regexp = NOT_BLANK, message = BLANK) String partition,
                   Boolean onlyFailedGroup) {
        /** @param payload null for that of the dead letter */
        Target target(JsonValue payload) {
            if (Boolean.TRUE.equals(onlyFailedGroup) && (queue != null || partition != null)) {
                throw new Refusal(ErrorCode.BAD_REQUEST, "with onlyFailedGroup the message goes to its own partition");
            }
            if (payload != null && "".equals(payload.stringOrNull())) {
                throw new Refusal(ErrorCode.BAD_REQUEST, "payload must not be empty; leave it out to replay the message's own");
            }
            return new Target(queue == null ? null : queue.strip(), partition == null ? null : partition.strip(), Audience.of(onlyFailedGroup),
                payload == null ? null : payload.text());
        }
    }

    /**
     * A replay that changed nothing.
     *
     * @param result {@code gone} when there is no such dead letter, otherwise absent
     * @param reason why the message cannot be stored, otherwise absent
     * @param dlqRowRemoved false beside a reason, otherwise absent
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record NotReplayed(boolean success, String result, String error, String code, String reason, Boolean dlqRowRemoved) {
        NotReplayed(ErrorCode code, String error) {
            this(false, null, error, code.wireName(), null, null);
        }
    }

    /** Replays a dead letter to where the body says. The response reports duplicates and refusals. */
    public Response of(byte[] body, Function<Target, Replay> replay) {
        if (switches.isOn(Switch.PUSH_MAINTENANCE)) {
            // a replay says where its message is stored, which a buffered message does not know yet
            return ErrorResponse.response(ErrorCode.RETRY, new NotReplayed(ErrorCode.RETRY, "Maintenance mode is enabled; replay is paused"));
        }
        try {
            Target target = new String(body, StandardCharsets.UTF_8).isBlank() ? Target.origin(Audience.FAILED_GROUP)
                : requests.readWithJson(body, Request.class, "payload")
                    .target(JsonBody.parse(body, 1, ErrorCode.BAD_REQUEST).fieldOrNull("payload"));
            if (target.queue() != null) {
                caller.rights().require(Right.PUSH, target.queue());
            }
            return json(Response.Status.OK.getStatusCode(), transactions.retry(() -> replay.apply(target)));
        } catch (LimitRefusal refusal) {
            return json(Response.Status.CONFLICT.getStatusCode(),
                new NotReplayed(false, null, refusal.getMessage(), refusal.code().wireName(), refusal.code().wireName(), false));
        } catch (Refusal refusal) {
            return refusal.code() == ErrorCode.NOT_FOUND ? gone()
                : json(refusal.code().status(), new NotReplayed(refusal.code(), refusal.getMessage()));
        }
    }

    /** There is no such dead letter. */
    public static Response gone() {
        return json(Response.Status.NOT_FOUND.getStatusCode(),
            new NotReplayed(false, "gone", "Message not found", ErrorCode.NOT_FOUND.wireName(), null, null));
    }

    private static Response json(int status, Object body) {
        return Response.status(status).type(MediaType.APPLICATION_JSON).entity(body).build();
    }
}
