package dev.lockstep.delivery;

import dev.lockstep.platform.batch.BatchedCall;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.IntFunction;
import org.jspecify.annotations.NullMarked;

/** An attempt of a pop to claim messages, in one transaction and under one lease. */
@NullMarked
public final class PopCall implements BatchedCall {
    /** A larger pop gains nothing from a batch. */
    static final int MAX_BATCHED_MESSAGES = 200;
    /** The most messages that one batch asks the database for. */
    public static final int MAX_MESSAGES_OF_BATCH = 1600;

    /** What the pops of one statement have in common; how much each takes, and for how long, is its own. */
    private record Kind(UUID tenant, String group, boolean autoAck, PopRequest.Subscription subscription, boolean conflation,
                        String where) {
    }

    private final UUID tenant;
    private final PopRequest request;
    private final List<Long> partitionIds;
    private final IntFunction<List<Long>> more;
    private Set<Long> shared = Set.of();

    /**
     * @param partitionIds what it may claim from, in this order
     * @param more returns further partitions, at most so many, none if there are none. It is asked if the first ones are not enough.
     */
    PopCall(UUID tenant, PopRequest request, List<Long> partitionIds, IntFunction<List<Long>> more) {
        this.tenant = tenant;
        this.request = request;
        this.partitionIds = new ArrayList<>(partitionIds);
        this.more = more;
    }

    /** Says which of its partitions other calls of a batch may have too. */
    PopCall sharing(Set<Long> ids) {
        shared = ids;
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
        return partitionIds;
    }

    /** Adds further partitions to the call, at most so many, and returns them. */
    List<Long> more(int limit) {
        List<Long> added = more.apply(limit);
        partitionIds.addAll(added);
        return added;
    }

    /** Whether the pop asks for few enough messages for a batch. */
    boolean fitsBatch() {
        return request.batch() <= MAX_BATCHED_MESSAGES;
    }

    @Override
    public List<Long> conflicts() {
        return shared.isEmpty() ? partitionIds : partitionIds.stream().filter(id -> !shared.contains(id)).toList();
    }

    @Override
    public int weight() {
        return request.batch();
    }

    @Override
    public Object kind() {
        return new Kind(tenant, request.group(), request.autoAck(), request.subscription(), request.conflation(), request.where());
    }
}
