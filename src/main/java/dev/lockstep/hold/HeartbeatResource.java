package dev.lockstep.hold;

import dev.lockstep.cursor.LeaseId;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.json.RequestReader;
import dev.lockstep.platform.security.AccessLevel;
import dev.lockstep.platform.security.CurrentCaller;
import dev.lockstep.platform.security.QueueFrom;
import dev.lockstep.platform.security.RequiredLevel;
import dev.lockstep.platform.security.Right;
import dev.lockstep.platform.wake.NotificationListener;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.validation.constraints.NotEmpty;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Hears that an application's transactional consumers live. They ack in SQL, so they are of the default tenant. */
@NullMarked
@ApplicationScoped
@Path("api/v1/lease/heartbeat")
@RequiredLevel(AccessLevel.READ_WRITE)
public class HeartbeatResource {
    private static final int MAX_HOLDERS = 1000;
    private static final int MAX_SECONDS = 86_400;
    private static final String HOLDERS =
        "holders must map 1 to " + MAX_HOLDERS + " ids, each 6 of 0-9 and a-f, to leases of 1 to " + MAX_SECONDS + " seconds";

    @Inject
    private HeartbeatRepository heartbeats;
    @Inject
    private Hearing hearing;
    @Inject
    private NotificationListener nodes;
    @Inject
    private Transactions transactions;
    @Inject
    private CurrentCaller caller;
    @Inject
    private RequestReader requests;

    /**
     * @param queue one that the token may consume
     * @param holders the length of each one's leases, in seconds
     */
    public record Beat(@NotEmpty(message = "queue is required") String queue, @NotNull(message = HOLDERS) Map<String, Long> holders) {
    }

    @POST
    @QueueFrom(QueueFrom.Source.CODE)
    public void hear(byte[] body) {
        caller.get().requireOperator();
        Beat beat = requests.read(body, Beat.class);
        caller.rights().require(Right.CONSUME, beat.queue());
        Map<String, Long> holders = beat.holders();
        if (holders.isEmpty() || holders.size() > MAX_HOLDERS || !holders.keySet().stream().allMatch(LeaseId.HOLDER.asMatchPredicate())
            || holders.values().stream().anyMatch(seconds -> seconds == null || seconds < 1 || seconds > MAX_SECONDS)) {
            throw new Refusal(ErrorCode.BAD_REQUEST, HOLDERS);
        }
        try {
            transactions.run(() -> heartbeats.record(nodes.node(), holders));
        } catch (RuntimeException e) {
            hearing.noteLostHeartbeat(System.nanoTime());
            throw e;
        }
    }
}
