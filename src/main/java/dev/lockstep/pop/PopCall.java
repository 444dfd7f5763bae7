package dev.lockstep.pop;

import dev.lockstep.claim.ClaimDecision.Candidates;
import dev.lockstep.claim.Delivery;
import dev.lockstep.claim.PopRequest;
import dev.lockstep.claim.PopTarget;
import dev.lockstep.cursor.CursorKey;
import dev.lockstep.limit.Limits;
import dev.lockstep.platform.batch.BatchedCall;
import dev.lockstep.step.SmallSteps;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.IntFunction;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** An attempt of a pop to claim messages, in one transaction and under one lease. */
@NullMarked
public final class PopCall implements BatchedCall {
    /** A larger pop gains nothing from a batch. */
    static final int MAX_BATCHED_MESSAGES = SmallSteps.MAX_POPPED;
    /** The most messages that one batch asks the database for. */
    public static final int MAX_MESSAGES_OF_BATCH = 1600;

    /** What the pops of one statement have in common; how much each takes, and for how long, is its own. */
    private record Kind(UUID tenant, String group, boolean autoAck, PopRequest.Subscription subscription, boolean conflation,
                        String where) {
    }

    /** Where it claims. */
    sealed interface Target {
    }

    /** The partitions that the readiness index has found. The function returns further ones, at most so many. */
    record Ready(List<Long> partitionIds, IntFunction<List<Long>> more) implements Target {
    }

    /**
     * One partition by its name, which creates no queue and no group.
     *
     * @param offsets if not empty, only one of these messages
     */
    public record Named(PopTarget partition, List<Long> offsets) implements Target {
    }

    private final UUID tenant;
    private final PopRequest request;
    private final Target target;
    private Optional<PopTarget> queues = Optional.empty();
    private Set<Long> shared = Set.of();
    private List<Limits.Key> limits = List.of();
    private volatile @Nullable Delivery claimed;

    /**
     * @param partitionIds what it may claim from, in this order
     * @param more returns further partitions, at most so many, none if there are none. It is asked if the first ones are not enough.
     */
    PopCall(UUID tenant, PopRequest request, List<Long> partitionIds, IntFunction<List<Long>> more) {
        this(tenant, request, new Ready(new ArrayList<>(partitionIds), more));
    }

    public PopCall(UUID tenant, PopRequest request, Target target) {
        this.tenant = tenant;
        this.request = request;
        this.target = target;
    }

    static PopCall named(UUID tenant, PopRequest request, PopTarget partition) {
        return new PopCall(tenant, request, new Named(partition, List.of()));
    }

    /** Records what was claimed, before the commit. */
    void claimed(Delivery delivery) {
        claimed = delivery;
    }

    /** What the latest transaction has claimed under a lease, whether or not it has committed. */
    Optional<Delivery> leased() {
        return Optional.ofNullable(claimed).filter(delivery -> !delivery.isEmpty() && delivery.leaseToken() != null);
    }

    /** Whether the latest transaction has settled messages without a lease, whether or not it has committed. */
    boolean hasSettled() {
        return Optional.ofNullable(claimed).filter(delivery -> !delivery.isEmpty() && delivery.leaseToken() == null).isPresent();
    }

    Target target() {
        return target;
    }

    /** Whether there is anything that it may claim from. */
    boolean mayClaim() {
        return target instanceof Named || !partitionIds().isEmpty();
    }
    /** Says which of its partitions other calls of a batch may have too. */
    PopCall sharing(Set<Long> ids) {
        shared = ids;
        return this;
    }

    /** Says which queues the pop reads. */
    PopCall reading(PopTarget read) {
        queues = Optional.of(read);
        return this;
    }

    /** The ids without those that now belong to another queue than the pop's. */
    List<Long> ownOf(List<Long> ids, Candidates found) {
        return queues.map(read -> ids.stream().filter(id -> !found.isOfAnother(read, id)).toList()).orElse(ids);
    }

    /** Says which limits its claims will probably lock. */
    PopCall under(List<Limits.Key> keys) {
        limits = keys;
        return this;
    }

    UUID tenant() {
        return tenant;
    }

    PopRequest request() {
        return request;
    }

    /** The partitions that the call may claim from, those of {@link #more} included. */
    List<Long> partitionIds() {
        return target instanceof Ready ready ? ready.partitionIds() : List.of();
    }

    /** Adds further partitions to the call, at most so many, and returns them. */
    List<Long> more(int limit) {
        if (!(target instanceof Ready ready)) {
            return List.of();
        }
        List<Long> added = ready.more().apply(limit);
        ready.partitionIds().addAll(added);
        return added;
    }

    /** Whether the pop asks for few enough messages for a batch. */
    boolean fitsBatch() {
        return target instanceof Ready && request.batch() <= MAX_BATCHED_MESSAGES;
    }

    @Override
    public List<Long> conflicts() {
        return shared.isEmpty() ? partitionIds() : partitionIds().stream().filter(id -> !shared.contains(id)).toList();
    }

    @Override
    public List<Object> locks() {
        List<Object> locks = new ArrayList<>(limits);
        partitionIds().forEach(id -> locks.add(new CursorKey(id, request.group())));
        return locks;
    }

    @Override
    public int weight() {
        return request.batch();
    }

    @Override
    public Object kind() {
        return target instanceof Named ? this
            : new Kind(tenant, request.group(), request.autoAck(), request.subscription(), request.conflation(), request.where());
    }
}
