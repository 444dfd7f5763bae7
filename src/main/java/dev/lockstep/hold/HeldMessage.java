package dev.lockstep.hold;

import dev.lockstep.claim.Claim;
import dev.lockstep.claim.Delivery;
import dev.lockstep.claim.MessageMemory;
import dev.lockstep.claim.PopRequest;
import dev.lockstep.claim.PoppedMessage;
import dev.lockstep.cursor.CursorKey;
import dev.lockstep.cursor.CursorWriteRepository;
import dev.lockstep.cursor.CursorWrites.Move;
import dev.lockstep.cursor.LeaseRepository;
import dev.lockstep.cursor.OpenMessageWriteRepository;
import dev.lockstep.cursor.OpenMessageWriteRepository.Closed;
import dev.lockstep.hold.HeldRepository.DatabaseSession;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.wake.PartitionsReady;
import dev.lockstep.step.Ack;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A message that a handler has. Its transaction has locked the cursor, or a lease keeps other consumers away. */
@NullMarked
public sealed interface HeldMessage {
    /**
     * What the claim found.
     *
     * @param token of the lease, which the settlement checks
     * @param committed the last offset that the group had settled
     * @param start the first offset that the claim took
     * @param behind how many messages were behind this one
     * @param memory of its claim, in which a large message is alone
     */
    record Taken(PoppedMessage message, CursorKey cursor, UUID token, long committed, long start, long behind, MessageMemory memory) {
        static Taken of(Delivery delivery, PoppedMessage message) {
            Claim claim = delivery.claims().getFirst();
            return new Taken(message, new CursorKey(claim.partitionId(), message.consumerGroup()), delivery.leaseToken(),
                claim.candidate().nextRead() - 1, claim.start(), claim.candidate().nextOffset() - message.offset() - 1,
                delivery.decision().request().memory());
        }
    }

    /**
     * A message of an ordered partition whose cursor is locked until the handler's transaction ends.
     *
     * @param isSettled whether the claim has completed the message already, so that only a rollback brings it back
     * @param lease null unless it had to be leased before the transaction
     */
    record Locked(Taken taken, DatabaseSession session, boolean isSettled, @Nullable LeasedBatch lease) implements HeldMessage {
        @Override
        public Supplier<Optional<String>> complete(Pipeline pipeline, List<HeldMessage> all, boolean prefersFunctions) {
            if (isSettled) {
                HeldRepository.endGuard(pipeline);
                return HeldRepository.session(pipeline)::first;
            }
            long last = message().offset();
            // moves nothing if the handler has ended the transaction by itself
            Rows<Long> moved = CursorWriteRepository.move(pipeline,
                List.of(new Move(taken.cursor(), last, last - taken.start() + 1, token(), null)));
            Rows<String> now = HeldRepository.session(pipeline);
            return () -> now.first().filter(_ -> moved.count() == 1);
        }

        /** The rollback has done that, unless a lease came before the transaction. */
        @Override
        public void undo(Pipeline pipeline, List<HeldMessage> all, long delayMillis) {
            if (lease != null) {
                new Leased(taken, null, lease).undo(pipeline, all, delayMillis);
            }
        }
    }

    /** A message that nothing but its lease holds: in regular mode, and on a work queue in both modes. */
    record Leased(Taken taken, @Nullable DatabaseSession session, LeasedBatch lease) implements HeldMessage {
        @Override
        public Supplier<Optional<String>> complete(Pipeline pipeline, List<HeldMessage> all, boolean prefersFunctions) {
            HeldRepository.endGuard(pipeline);
            Rows<String> now = HeldRepository.session(pipeline);
            List<Closed> open = all.stream().map(one -> new Closed(one.taken().cursor(), one.message().offset(), one.token())).toList();
            // JPA can send the function, which needs no planner settings before it
            Rows<?> closed = prefersFunctions ? OpenMessageWriteRepository.closeByFunction(pipeline, open)
                : OpenMessageWriteRepository.close(pipeline, open);
            return () -> now.first().filter(_ -> closed.count() == all.size());
        }

        @Override
        public void undo(Pipeline pipeline, List<HeldMessage> all, long delayMillis) {
            LeaseRepository.release(pipeline, token(), Map.of(taken.cursor(), all.stream().map(one -> one.message().offset()).toList()),
                delayMillis);
        }
    }

    /** Messages of one partition that a worker has leased, in order. */
    final class LeasedBatch {
        private final PopRequest request;
        private final Delivery delivery;

        public LeasedBatch(PopRequest request, Delivery delivery) {
            this.request = request;
            this.delivery = delivery;
        }

        public PopRequest request() {
            return request;
        }

        public Delivery delivery() {
            return delivery;
        }

        public List<HeldMessage> messages() {
            return delivery.messages().stream().<HeldMessage>map(message -> new Leased(Taken.of(delivery, message), null, this)).toList();
        }

        /** Whether a shared cursor has handed them out. Then they have no order, and each is settled alone. */
        public boolean isShared() {
            return delivery.decision().shared() != null;
        }

        /** Whether that cursor has more at once. */
        public boolean sharesMore() {
            return delivery.decision().sharesMore();
        }

        public UUID token() {
            return delivery.leaseToken();
        }

        /** The lease, as long as it was given. */
        public RunningLease lease() {
            return new RunningLease(token(), claim().partitionId(), request.group(), claim().leaseSeconds());
        }

        /** Whether the queue has limits. */
        boolean isLimited() {
            return claim().candidate().limits() != null;
        }

        /** Whether other consumers may be waiting until its messages are settled. */
        boolean holdsOthersBack() {
            return isLimited() || (isShared() && Objects.requireNonNull(claim().candidate().sharing()).isInOrder());
        }

        PartitionsReady released() {
            return claim().released(request.group());
        }

        private Claim claim() {
            return delivery.claims().getFirst();
        }
    }

    Taken taken();

    /** The database session of the handler's transaction; null outside one. */
    @Nullable DatabaseSession session();

    /** Null if nothing but the transaction holds the message. */
    @Nullable LeasedBatch lease();

    /**
     * Adds the statements that complete the messages of a handler's transaction, of which this is the last, and let it commit.
     *
     * @return once the pipeline has run, the settings of the session; empty unless the worker still had all of the messages
     */
    Supplier<Optional<String>> complete(Pipeline pipeline, List<HeldMessage> all, boolean prefersFunctions);

    /** Adds the statements that give messages of this one's lease back, outside the handler's transaction. No attempt counts. */
    void undo(Pipeline pipeline, List<HeldMessage> all, long delayMillis);

    default PoppedMessage message() {
        return taken().message();
    }

    /** To be called when the message is settled or released. This is idempotent. */
    default void releaseMemory() {
        taken().memory().release(message().offset());
    }

    default String group() {
        return taken().cursor().group();
    }

    default long partitionId() {
        return taken().cursor().partitionId();
    }

    default UUID token() {
        return taken().token();
    }

    /** Such a message gets a list of its own: it is likely to fail again, and would undo the others. */
    default boolean isRedelivered() {
        return message().deliveryAttempt() > 1;
    }

    /** Whether there were messages behind it when it was claimed. */
    default boolean more() {
        return taken().behind() > 0;
    }

    /** How many messages had to wait for it when it was claimed. */
    default long waiting() {
        return isShared() ? 0 : taken().behind();
    }

    /** Whether a shared cursor has handed it out. */
    default boolean isShared() {
        return this instanceof Leased leased && leased.lease().isShared();
    }

    /** The ack that completes it. A step applies it to this message's offset alone. */
    default Ack ack() {
        return Ack.of(message().transactionId(), partitionId(), group(), token().toString()).offset(message().offset());
    }

    /** A leased message in a transaction of this session. */
    default HeldMessage in(DatabaseSession newSession) {
        return new Leased(taken(), newSession, Objects.requireNonNull(lease()));
    }
}
