package dev.lockstep.stream;

import dev.lockstep.claim.Candidate;
import dev.lockstep.claim.CandidateRepository;
import dev.lockstep.claim.ClaimDecision.Candidates;
import dev.lockstep.claim.PopRepository;
import dev.lockstep.claim.PopRequest;
import dev.lockstep.cursor.CursorKey;
import dev.lockstep.cursor.CursorWriteRepository;
import dev.lockstep.cursor.LeaseId;
import dev.lockstep.group.SubscriptionMode;
import dev.lockstep.pause.Pauses;
import dev.lockstep.platform.Names;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.json.WireTime;
import dev.lockstep.platform.maintenance.Switch;
import dev.lockstep.platform.maintenance.Switches;
import dev.lockstep.stream.IdleClaimDecision.Status;
import dev.lockstep.stream.IdleClaimParser.IdleClaim;
import dev.lockstep.stream.IdleClaimResponses.AskedPartition;
import dev.lockstep.stream.IdleClaimResponses.ClaimResponse;
import dev.lockstep.stream.ShardRepository.Query;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * Leases idle partitions with an empty batch, so that a runner can close their windows in a cycle that no other runner gets in front of.
 * It reads the partitions as a pop does, and skips locked cursors.
 */
@NullMarked
@Stateless
@TransactionAttribute(TransactionAttributeType.REQUIRED)
public class IdleClaimService {
    @Inject
    private ShardRepository shards;
    @Inject
    private CandidateRepository candidates;
    @Inject
    private Pauses pauses;
    @Inject
    private Switches switches;

    /** What a claim does about an idle partition on which its group has no cursor. */
    public enum MissingCursors {
        /** The call fails as locked if another transaction is creating the cursor, or holds the partition. */
        CREATE,
        REPORT_BUSY
    }

    private record Granted(String leaseId, Instant until) {
    }

    /** Claims what is idle. The clock is read first, so the group has settled every message that was committed by then. */
    public ClaimResponse claim(UUID tenant, IdleClaim claim, MissingCursors missingCursors) {
        Query query = shards.query(tenant, claim.queryId()).orElseThrow(StreamService::notFound);
        String group = claim.group().orElse("streams." + query.name());
        Names.requireFit(group, "");
        List<Long> ids = claim.partitionIds().stream().flatMap(id -> IdleClaimParser.partitionId(id).stream()).distinct().toList();
        // a group that is not registered may still ask for all messages
        List<PopRequest> asPop = List.of(PopRequest.ofHandler(group, SubscriptionMode.ALL, 1, claim.leaseSeconds(), null));
        Predicate<Candidate> isPaused =
            one -> switches.isOn(Switch.POP_MAINTENANCE) || pauses.cover(one.queueId(), one.partitionId(), group);

        Candidates found = candidates.lockById(tenant, asPop, ids);
        IdleClaimDecision decision = new IdleClaimDecision(ids, found, isPaused);
        if (missingCursors == MissingCursors.CREATE && !decision.withoutCursor().isEmpty()) {
            Pipeline creating = new Pipeline();
            creating.waitAMoment();
            PopRepository.createCursors(creating, group, decision.withoutCursor());
            candidates.run(creating);
            found = candidates.lockById(tenant, asPop, ids);
            decision = new IdleClaimDecision(ids, found, isPaused);
        }
        return response(claim, query, found, decision, lease(decision.claimed(), group, claim.leaseSeconds()));
    }

    private Optional<Granted> lease(List<Long> partitionIds, String group, long seconds) {
        if (partitionIds.isEmpty()) {
            return Optional.empty();
        }
        LeaseId lease = LeaseId.of(partitionIds);
        List<CursorKey> cursors = partitionIds.stream().map(id -> new CursorKey(id, group)).toList();
        Instant until = candidates.runAlone(pipeline -> CursorWriteRepository.leaseEmptyBatch(pipeline, cursors, lease.token(), seconds))
            .list().getFirst();
        return Optional.of(new Granted(lease.text(), until));
    }

    private static ClaimResponse response(IdleClaim claim, Query query, Candidates found, IdleClaimDecision decision,
                                          Optional<Granted> lease) {
        List<AskedPartition> partitions = claim.partitionIds().stream().map(asked -> {
            Optional<Long> id = IdleClaimParser.partitionId(asked);
            Status status = id.map(decision::status).orElse(Status.MISSING);
            return new AskedPartition(asked, id.map(found.byId()::get).map(Candidate::partition).orElse(""), status.wireName(),
                status == Status.CLAIMED ? WireTime.micros(lease.orElseThrow().until()) : null);
        }).toList();
        return new ClaimResponse(true, lease.map(Granted::leaseId).orElse(""), claim.leaseSeconds(), query.readAt().toEpochMilli(),
            partitions);
    }
}
