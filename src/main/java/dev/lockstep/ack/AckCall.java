package dev.lockstep.ack;

import dev.lockstep.ack.AckResponses.ItemResponse;
import dev.lockstep.platform.contention.Footprint;
import dev.lockstep.platform.idempotency.IdempotencyKey;
import dev.lockstep.platform.idempotency.KeyedCall;
import dev.lockstep.platform.security.CallRights;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.step.Ack;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * One call of ack.
 *
 * @param acks those of its items that name a partition, in order
 * @param key null if it has none
 */
public record AckCall(UUID tenant, CallRights rights, List<Ack> items, List<Ack> acks, IdempotencyKey key)
    implements KeyedCall<List<ItemResponse>> {
    /** A larger call gains nothing from a batch. */
    static final int MAX_BATCHED_ITEMS = 100;

    static AckCall of(Caller caller, CallRights rights, List<Ack> items) {
        List<Ack> acks = items.stream().filter(item -> item.partitionId() != AckParser.NO_PARTITION).toList();
        return new AckCall(caller.tenant(), rights, items, acks, null);
    }

    AckCall with(IdempotencyKey newKey) {
        return new AckCall(tenant, rights, items, acks, newKey);
    }

    /** Whether a batch that has loaded this state can decide the call. */
    boolean isDecidedOn(AckState state) {
        return state.holds(acks) && AckRights.allow(rights, tenant, acks, state);
    }

    /** Whether the call is small enough for a batch. */
    boolean fitsBatch() {
        return items.size() <= MAX_BATCHED_ITEMS;
    }

    /** Whether its batch waits for a shared cursor. */
    boolean isPatient() {
        return !OpenAcks.sharedCursors(acks).isEmpty();
    }

    @Override
    public Object kind() {
        return isPatient() ? List.of(tenant, OpenAcks.sharedCursors(acks)) : tenant;
    }

    @Override
    public Collection<?> conflicts() {
        return Stream.concat(acks.stream().flatMap(OpenAcks::conflicts).distinct(), Stream.ofNullable(key).map(IdempotencyKey::text)).toList();
    }

    @Override
    public Collection<?> locks() {
        return Stream.concat(acks.stream().flatMap(OpenAcks::locks), Stream.ofNullable(key).map(IdempotencyKey::text)).toList();
    }

    Footprint footprint() {
        return Footprint.of(tenant, List.of(), acks.stream().flatMap(OpenAcks::locks).toList());
    }

    @Override
    public Object response(List<ItemResponse> result) {
        return result;
    }

    /**
     * The response to each item.
     *
     * @param results of the acks, in order
     */
    List<ItemResponse> responses(List<AckOutcomes.Result> results) {
        Iterator<AckOutcomes.Result> next = results.iterator();
        List<ItemResponse> responses = new ArrayList<>();
        for (Ack item : items) {
            responses.add(item.partitionId() == AckParser.NO_PARTITION
                ? ItemResponse.withoutPartition(responses.size(), item.transactionId())
                : ItemResponse.of(responses.size(), next.next()));
        }
        return responses;
    }
}
