package dev.lockstep.hold;

import dev.lockstep.ack.AckNotifier;
import dev.lockstep.claim.Candidate;
import dev.lockstep.claim.CandidateRepository;
import dev.lockstep.claim.ClaimDecision;
import dev.lockstep.claim.ClaimDecision.Candidates;
import dev.lockstep.claim.Claims;
import dev.lockstep.claim.Delivery;
import dev.lockstep.claim.PopRepository;
import dev.lockstep.claim.PopRequest;
import dev.lockstep.claim.Sifter;
import dev.lockstep.cursor.CursorLockRepository;
import dev.lockstep.cursor.CursorWriteRepository;
import dev.lockstep.hold.HeldMessage.LeasedBatch;
import dev.lockstep.hold.WorkQueue.HoldAttempt;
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
import java.util.function.Supplier;

/** Claims and completes the message that a worker holds in its transaction. Every method joins the current transaction. */
@ApplicationScoped
public class HeldMessages {
    @Inject
    private CandidateRepository partitions;
    @Inject
    private PopRepository pops;
    @Inject
    private Sifter sifter;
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
     *
     * @param most how many messages to hold, unless the first has failed before or the queue counts crashes
     */
    public HoldAttempt hold(WorkQueue queue, long partitionId, int most) {
        PopRequest request = queue.request().withBatch(most);
        if (most == 1 && queue.isPlain() && request.where() == null) {
            Optional<HeldMessage> next = fast.holdNext(queue.caller().tenant(), queue.name(), request.group(), partitionId);
            if (next.isPresent()) {
                return HoldAttempt.of(List.of(next.get()));
            }
        }
        Supplier<Candidates> load = () -> partitions.lockById(queue.caller().tenant(), List.of(request), List.of(partitionId));
        Sifter.Sifted sifted = sifter.sift(load.get(), List.of(request), load);
        Candidates candidates = sifted.candidates();
        queue.setPlain(candidates.byId().values().stream().allMatch(Candidate::isPlain));
        if (sifted.moved()) {
            // committed first, so that a failure of the handler does not undo it
            return HoldAttempt.MOVED;
        }
        ClaimDecision decision = candidates.decide(request);
        if (decision.claims().stream().anyMatch(claim -> claim.attempt() > 1 || claim.candidate().cap() != null)) {
            decision = candidates.decide(request.withBatch(1));
        }
        Instant claimingSince = candidates.now().minusNanos(System.nanoTime() - startedAt);
        if (decision.shared() != null
            || decision.claims().stream().anyMatch(claim -> claim.candidate().limits() != null || claim.isSuspect(claimingSince))) {
            return HoldAttempt.MUST_LEASE;
        }
        boolean holdable = decision.claims().stream().anyMatch(claim -> claim.candidate().hasCursor());
        Pipeline pipeline = new Pipeline();
        if (holdable && decision.passed().isEmpty()) {
            Supplier<List<Delivery>> claimed = pops.claim(pipeline, Claims.of(List.of(decision)), true);
            String session = held.beginHandler(pipeline);
            Delivery delivery = claimed.get().get(0);
            return HoldAttempt.of(delivery.messages().stream()
                .<HeldMessage>map(message -> new HeldMessage.Locked(HeldMessage.Taken.of(delivery, message), session, false, null)).toList());
        }
        pops.move(pipeline, List.of(decision));
        held.run(pipeline);
        return holdable ? HoldAttempt.MOVED : HoldAttempt.of(decision);
    }

    /** The same with a message that this worker has leased. On a queue with limits the lease must be live: another may have the place. */
    public HoldAttempt hold(LeasedBatch lease) {
        HeldMessage.Taken taken = lease.messages().get(0).taken();
        Pipeline pipeline = new Pipeline();
        CursorLockRepository.lock(pipeline, List.of(taken.cursor()));
        Rows<Instant> kept = CursorWriteRepository.extend(pipeline, List.of(taken.cursor()), taken.token(), null, lease.isLimited());
        String session = held.beginHandler(pipeline);
        return HoldAttempt.of(kept.count() == 0 ? List.of() : List.of(new HeldMessage.Locked(taken, session, false, lease)));
    }

    /** Prepares the transaction for messages that a shared cursor has handed out. Returns the settings of its session. */
    public String guard() {
        return held.guard();
    }

    /** Keeps other consumers from a message that another transaction holds, and is about to roll back. */
    public void reserve(HeldMessage message) {
        reservations.reserve(message.taken());
    }

    /** Holds a message again whose transaction has rolled back, at the same attempt. False if somebody else has had it since. */
    public boolean takeBack(HeldMessage message) {
        return message.isShared() || reservations.takeBack(message.taken());
    }

    /**
     * Adds the statements that complete messages together with their handler's work.
     *
     * @param all of a shared cursor, or the first of those that the transaction holds
     * @return to be asked once the pipeline has run: whether this worker still had all of them
     */
    public BooleanSupplier complete(Pipeline pipeline, List<HeldMessage> all) {
        HeldMessage message = all.get(all.size() - 1);
        Supplier<Optional<String>> session = message.complete(pipeline, all, held.hasFunctions());
        notifier.countCompletedAfterCommit(all.size());
        if (message.lease() != null && message.lease().holdsOthersBack()) {
            afterCommit.fire(List.of(message.lease().released()));
        }
        return () -> {
            if (session.get().filter(settings -> !settings.equals(message.session())).isPresent()) {
                // not at once: a persistence context may still write with the handler's settings
                beforeCommit.run(held::resetSession);
            }
            return session.get().isPresent();
        };
    }

    /** Adds the statement that copies the message to the archive. */
    public void archive(Pipeline pipeline, HeldMessage message) {
        HeldRepository.archive(pipeline, message.taken().cursor(), message.message().offset());
    }
}
