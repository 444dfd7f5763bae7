package dev.lockstep.hold;

import dev.lockstep.ack.AckNotifier;
import dev.lockstep.claim.CandidateRepository;
import dev.lockstep.claim.ClaimDecision;
import dev.lockstep.claim.ClaimDecision.Candidates;
import dev.lockstep.claim.Claims;
import dev.lockstep.claim.Delivery;
import dev.lockstep.claim.MessageMemory;
import dev.lockstep.claim.MessageSkipper;
import dev.lockstep.claim.PopRepository;
import dev.lockstep.claim.PopRequest;
import dev.lockstep.claim.PopTarget;
import dev.lockstep.cursor.CursorKey;
import dev.lockstep.cursor.CursorLockRepository;
import dev.lockstep.cursor.CursorWriteRepository;
import dev.lockstep.hold.FastClaimRepository.Held;
import dev.lockstep.hold.FastClaimRepository.Next;
import dev.lockstep.hold.FastClaimRepository.NotHeld;
import dev.lockstep.hold.HandlerQueue.Found;
import dev.lockstep.hold.HeldRepository.DatabaseSession;
import dev.lockstep.platform.database.BeforeCommit;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.Planner;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.platform.wake.AfterCommit;
import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Locks and completes the messages of a handler's transaction. Every method joins the current transaction. */
@NullMarked
@ApplicationScoped
public class HeldMessages {
    @Inject
    private CandidateRepository partitions;
    @Inject
    private PopRepository pops;
    @Inject
    private MessageSkipper skipper;
    @Inject
    private HeldRepository held;
    @Inject
    private FastClaimRepository fast;
    @Inject
    private ReservationRepository reservations;
    @Inject
    private BeforeCommit beforeCommit;
    @Inject
    private Planner planner;
    @Inject
    private AckNotifier notifier;
    @Inject
    private AfterCommit afterCommit;
    @Resource(lookup = "java:comp/TransactionSynchronizationRegistry")
    private TransactionSynchronizationRegistry transaction;
    /** When this node started. */
    private final long startedAt = System.nanoTime();

    void start(@Observes @Initialized(ApplicationScoped.class) Object started) {
        // creates the bean before the first message
    }

    /**
     * Claims the partition's next messages until the transaction ends, and sets a savepoint after the claim. If it finds none, it may have
     * created or moved the cursor instead, which the caller commits: a failure of the handler must not undo that.
     *
     * @param most how many, unless the queue counts crashes
     * @return empty if they must be leased first. No other transaction sees this claim, so limits would not count it; and a crash of the
     *     server undoes it, so {@code maxDeliveries} would not count that. Only a lease stops before a payload that cannot be decrypted.
     *     Also empty if the fast claim has met a large message, which a new transaction may lock
     */
    public Optional<Found> lock(HandlerQueue queue, long partitionId, int most) {
        MessageMemory memory = new MessageMemory(queue, false);
        Optional<Found> locked = memory.during(() -> lock(queue, partitionId, queue.request().withBatch(most).reserving(memory)),
            claimed -> claimed.stream().flatMap(found -> found.messages().stream()).map(HeldMessage::message).toList());
        if (memory.hasAsked()) {
            queue.noteLarge();
        }
        return locked;
    }

    private Optional<Found> lock(HandlerQueue queue, long partitionId, PopRequest request) {
        Next next = request.batch() == 1 && request.where() == null && !queue.expectsLarge()
            ? fast.holdNext(Caller.DEFAULT_TENANT, queue.name(), request.group(), partitionId) : NotHeld.UNDECIDED;
        if (next == NotHeld.LARGE) {
            queue.noteLarge();
        }
        if (next instanceof Held(HeldMessage message)) {
            transaction.putResource(HeldMessages.class, Map.entry(message.taken().cursor(), message.message().offset()));
        }
        if (next != NotHeld.UNDECIDED) {
            return next instanceof Held one ? Optional.of(new Found(List.of(one.message()), Recheck.ON_EVENT)) : Optional.empty();
        }
        Supplier<Candidates> load = () -> partitions.lockById(Caller.DEFAULT_TENANT, List.of(request), List.of(partitionId));
        MessageSkipper.Skipped skipped = skipper.skip(load.get(), List.of(request), load);
        if (skipped.candidates().isOfAnother(PopTarget.queue(queue.name()), partitionId)) {
            return Optional.of(Found.nothing(Recheck.ON_EVENT));
        }
        if (skipped.moved()) {
            return Optional.of(Found.nothing(Recheck.NOW));
        }
        ClaimDecision decision = skipped.candidates().decide(request);
        if (decision.claims().stream().anyMatch(claim -> claim.candidate().cap() != null)) {
            decision = skipped.candidates().decide(request.withBatch(1));
        }
        Instant claimingSince = skipped.candidates().now().minusNanos(System.nanoTime() - startedAt);
        boolean mustLease = decision.shared() != null
            || decision.claims().stream().anyMatch(claim -> claim.candidate().limits() != null || claim.isSuspect(claimingSince));
        if (mustLease) {
            return Optional.empty();
        }
        pops.fitIntoMemory(decision);
        Found found = write(queue, partitionId, decision);
        return decision.cuts().isEmpty() ? Optional.of(found) : Optional.empty();
    }

    private Found write(HandlerQueue queue, long partitionId, ClaimDecision decision) {
        Pipeline pipeline = new Pipeline();
        if (decision.claims().isEmpty() || !decision.passed().isEmpty()) {
            pops.move(pipeline, List.of(decision));
        } else if (!decision.claims().getFirst().candidate().hasCursor()) {
            createCursors(pipeline, queue, partitionId);
        } else {
            Supplier<List<Delivery>> claimed = pops.claim(pipeline, Claims.of(List.of(decision)), true);
            DatabaseSession session = held.beginHandler(pipeline);
            Delivery delivery = claimed.get().getFirst();
            return new Found(delivery.messages().stream().<HeldMessage>map(message ->
                new HeldMessage.Locked(HeldMessage.Taken.of(delivery, message), session, false, null)).toList(), Recheck.ON_EVENT);
        }
        held.run(pipeline);
        return decision.claims().isEmpty() ? Found.of(List.of(), decision) : Found.nothing(Recheck.NOW);
    }

    /** Also for the partitions that come next. Beside a handler's work nobody would see the row, so others would wait, not skip it. */
    private void createCursors(Pipeline pipeline, HandlerQueue queue, long partitionId) {
        List<Long> ids = Stream.concat(Stream.of(partitionId), queue.upcoming(partitionId).stream()).distinct().toList();
        PopRepository.createCursors(pipeline, queue.request().group(),
            partitions.lockById(Caller.DEFAULT_TENANT, List.of(queue.request()), ids).byId().values().stream()
                .filter(partition -> partition.registered() && !partition.hasCursor() && partition.nextRead() < partition.nextOffset())
                .toList());
    }

    /** Locks the cursor of a leased message. On a queue with limits the lease must be live: another may have the place. */
    public Found lock(HeldMessage leased) {
        HeldMessage.LeasedBatch lease = Objects.requireNonNull(leased.lease());
        List<CursorKey> cursor = List.of(leased.taken().cursor());
        Pipeline pipeline = new Pipeline();
        CursorLockRepository.lock(pipeline, cursor);
        Rows<Instant> kept = CursorWriteRepository.extend(pipeline, cursor, leased.token(), null, lease.isLimited());
        HeldMessage locked = new HeldMessage.Locked(leased.taken(), held.beginHandler(pipeline), false, lease);
        return new Found(kept.count() == 0 ? List.of() : List.of(locked), Recheck.after(ClaimDecision.BUSY));
    }

    /** Whether this transaction's handler is at work on the message, although its claim has moved the cursor past it. */
    public boolean isCompletedAhead(CursorKey cursor, long offset) {
        return Map.entry(cursor, offset).equals(transaction.getResource(HeldMessages.class));
    }

    /** Prepares the transaction for messages that only their lease holds. */
    public DatabaseSession guard() {
        return held.guard();
    }

    /** Keeps other consumers from a message that another transaction holds, and is about to roll back. */
    public void reserve(HeldMessage message) {
        reservations.reserve(message.taken());
    }

    /** Holds an ordered message again after its rollback, at the same attempt. False if somebody else has had it since. */
    public boolean takeBack(HeldMessage message) {
        return reservations.takeBack(message.taken());
    }

    /**
     * Adds the statements that complete messages together with their handler's work.
     *
     * @param all of a shared cursor, or the first of those that the transaction holds
     * @return to be asked once the pipeline has run: whether this worker still had all of them
     */
    public BooleanSupplier complete(Pipeline pipeline, List<HeldMessage> all) {
        HeldMessage message = all.getLast();
        Supplier<Optional<String>> session = message.complete(pipeline, all, planner.prefersFunctions());
        notifier.countCompletedAfterCommit(all.size());
        if (message.lease() != null && message.lease().holdsOthersBack()) {
            afterCommit.fire(List.of(message.lease().released()));
        }
        return () -> {
            if (session.get().filter(settings -> !settings.equals(Objects.requireNonNull(message.session()).settings())).isPresent()) {
                // not at once: a persistence context may still write with the handler's settings
                beforeCommit.run(() -> held.resetSession(Objects.requireNonNull(message.session())));
            }
            return session.get().isPresent();
        };
    }

    /** Adds the statement that copies the messages to the archive. */
    public void archive(Pipeline pipeline, List<HeldMessage> all) {
        if (!all.isEmpty()) {
            HeldRepository.archive(pipeline, all.stream().map(one -> one.taken().cursor()).toList(),
                all.stream().map(one -> one.message().offset()).toList());
        }
    }
}
