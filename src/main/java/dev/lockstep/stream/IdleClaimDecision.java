package dev.lockstep.stream;

import dev.lockstep.claim.Candidate;
import dev.lockstep.claim.ClaimDecision.Candidates;
import dev.lockstep.claim.PopRequest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/** Decides which partitions get a lease without messages: those that the group has settled completely, and that nobody holds. */
@NullMarked
final class IdleClaimDecision {
    enum Status {
        CLAIMED, BUSY, BACKLOG, MISSING;

        String wireName() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private final Map<Long, Status> statuses = new HashMap<>();
    private final List<Long> claimed = new ArrayList<>();
    private final List<Candidate> withoutCursor = new ArrayList<>();

    /** @param partitionIds in the order in which they get their turn, each once */
    IdleClaimDecision(List<Long> partitionIds, Candidates found, Predicate<Candidate> isPaused) {
        for (long id : partitionIds) {
            Candidate candidate = found.byId().get(id);
            if (candidate != null) {
                statuses.put(id, isPaused.test(candidate) ? Status.BUSY : judge(candidate, found.now()));
            }
        }
    }

    private Status judge(Candidate candidate, Instant now) {
        if (candidate.sharing() != null || (candidate.hasCursor() && !candidate.locked()) || candidate.isHeldAt(now)) {
            return Status.BUSY;
        }
        if (candidate.hasBacklog()) {
            return Status.BACKLOG;
        }
        if (claimed.size() + withoutCursor.size() == PopRequest.MAX_PARTITIONS) {
            return Status.BUSY;
        }
        if (!candidate.hasCursor()) {
            withoutCursor.add(candidate);
            return Status.BUSY;
        }
        claimed.add(candidate.partitionId());
        return Status.CLAIMED;
    }

    Status status(long partitionId) {
        return statuses.getOrDefault(partitionId, Status.MISSING);
    }

    List<Long> claimed() {
        return claimed;
    }

    /** The partitions that are busy only because the group has no cursor there that could store the lease. */
    List<Candidate> withoutCursor() {
        return withoutCursor;
    }
}
