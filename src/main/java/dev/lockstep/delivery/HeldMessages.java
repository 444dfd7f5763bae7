package dev.lockstep.delivery;

import dev.lockstep.delivery.ClaimDecision.Candidate;
import dev.lockstep.delivery.ClaimDecision.Candidates;
import dev.lockstep.delivery.WorkQueue.HoldAttempt;
import dev.lockstep.delivery.WorkQueue.LeasedBatch;
import dev.lockstep.platform.database.BeforeCommit;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.wake.AfterCommit;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Claims and completes the message that a worker holds in its transaction. Every method joins the current transaction. */
@ApplicationScoped
public class HeldMessages {
    @Inject
    private CandidateRepository partitions;
    @Inject
    private PopRepository pops;
    @Inject
    private HeldRepository held;
    @Inject
    private FastClaimRepository fast;
    @Inject
    private ReservationRepository reservations;
    @Inject
    private BeforeCommit beforeCommit;
    @Inject
    private AckNotifier notifier;
    @Inject
    private AfterCommit afterCommit;
    /** When this node started. */
    private final long startedAt = System.nanoTime();

    void start(@Observes @Initialized(ApplicationScoped.class) Object started) {
        // creates the bean before the first message
    }

    /**
     * Claims the partition's next message until the transaction ends, and sets a savepoint after the claim. A crash of the server undoes
     * such a claim and nobody could count it, so a message that may have crashed a consumer has to be leased first. So has each message of
     * a queue with limits: no other transaction sees such a claim.
     */
    public HoldAttempt hold(WorkQueue queue, long partitionId) {
        PopRequest request = queue.request();
        if (queue.isPlain()) {
            Optional<HoldAttempt> next = fast.holdNext(queue.caller().tenant(), request.group(), partitionId);
            if (next.isPresent()) {
                return next.get();
            }
        }
        Candidates candidates = partitions.lockById(queue.caller().tenant(), List.of(request), List.of(partitionId));
        queue.setPlain(candidates.byId().values().stream().allMatch(Candidate::isPlain));
        ClaimDecision decision = candidates.decide(request);
        Instant claimingSince = candidates.now().minusNanos(System.nanoTime() - startedAt);
        if (decision.claims().stream().anyMatch(claim -> claim.candidate().limits() != null || claim.isSuspect(claimingSince))) {
            return HoldAttempt.MUST_LEASE;
        }
        boolean holdable = decision.claims().stream().anyMatch(claim -> claim.candidate().hasCursor());
        if (holdable) {
            return HoldAttempt.of(pops.hold(decision), request.group());
        }
        pops.move(decision);
        notifier.countDeadLettersAfterCommit(List.of(decision));
        return HoldAttempt.of(decision);
    }

    /** The same with a message that this worker has leased. On a queue with limits the lease must be live: another may have the place. */
    public HoldAttempt hold(LeasedBatch lease) {
        HeldMessage leased = lease.messages().get(0);
        return HoldAttempt.of(held.hold(leased, lease.isLimited()).map(leased::in).orElse(null));
    }

    /** Keeps other consumers from a message that another transaction holds, and is about to roll back. */
    public void reserve(HeldMessage message) {
        reservations.reserve(message);
    }

    /** Holds a message again whose transaction has rolled back, at the same attempt. False if somebody else has had it since. */
    public boolean takeBack(HeldMessage message) {
        return reservations.takeBack(message);
    }

    /**
     * Adds the statement that completes a message together with its handler's work.
     *
     * @return to be asked once the pipeline has run: whether this transaction still held the message
     */
    public BooleanSupplier complete(Pipeline pipeline, HeldMessage message) {
        Rows<String> session = held.complete(pipeline, message);
        notifier.countCompletedAfterCommit();
        if (message.lease() != null && message.lease().isLimited()) {
            afterCommit.fire(List.of(message.lease().released()));
        }
        return () -> {
            if (session.count() == 1 && !session.list().contains(message.session())) {
                // not at once: a persistence context may still write with the handler's settings
                beforeCommit.run(held::resetSession);
            }
            return session.count() == 1;
        };
    }

    /** Adds the statement that copies the message to the archive. */
    public void archive(Pipeline pipeline, HeldMessage message) {
        held.archive(pipeline, message);
    }
}
