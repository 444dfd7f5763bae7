package dev.lockstep.push;

import dev.lockstep.message.NewMessage;
import dev.lockstep.message.PartitionName;
import dev.lockstep.message.PushDecision.Result;
import dev.lockstep.platform.contention.Footprint;
import dev.lockstep.platform.idempotency.IdempotencyKey;
import dev.lockstep.platform.idempotency.KeyedCall;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.platform.trace.TraceContext;
import dev.lockstep.push.PushResponses.ItemResponse;
import dev.lockstep.step.Push;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * One call of push.
 *
 * @param messages one for each item, in order
 * @param tooLarge the partitions for which the call has more bytes than one call may store
 * @param key null if it has none
 */
public record PushCall(UUID tenant, List<NewMessage> messages, Set<PartitionName> tooLarge, IdempotencyKey key)
    implements KeyedCall<List<ItemResponse>> {
    /** A larger call gains nothing from a batch. */
    static final int MAX_BATCHED_ITEMS = 10;
    static final int MAX_BATCHED_CHARACTERS = 65_536;

    /**
     * @param trace the trace that the messages continue, or null
     * @param maxBytes how much the call may store in one partition
     */
    static PushCall of(Caller caller, TraceContext trace, List<Push> pushes, long maxBytes) {
        List<NewMessage> messages = pushes.stream().map(push -> NewMessage.of(push, caller.producerSub(), trace)).toList();
        return new PushCall(caller.tenant(), messages, NewMessage.partitionsOver(maxBytes, messages), null);
    }

    PushCall with(IdempotencyKey newKey) {
        return new PushCall(tenant, messages, tooLarge, newKey);
    }

    /** Whether the call is small enough for a batch, and has anything to store. */
    boolean fitsBatch() {
        int items = fitting().size();
        return items > 0 && items <= MAX_BATCHED_ITEMS
            && messages.stream().mapToLong(message -> message.payload().length() + message.attributes().bytes()).sum()
                <= MAX_BATCHED_CHARACTERS;
    }

    @Override
    public Object kind() {
        return tenant;
    }

    @Override
    public Collection<?> conflicts() {
        List<Object> conflicts = new ArrayList<>(NewMessage.conflicts(fitting()));
        if (key != null) {
            conflicts.add(key.text());
        }
        return conflicts;
    }

    @Override
    public Collection<?> locks() {
        return Stream.concat(fitting().stream().map(NewMessage::target), Stream.ofNullable(key).map(IdempotencyKey::text)).toList();
    }

    Footprint footprint() {
        return Footprint.of(tenant, List.of(), fitting().stream().map(NewMessage::target).toList(), List.of());
    }

    @Override
    public Object response(List<ItemResponse> result) {
        return result;
    }

    /** The messages that may be stored. */
    List<NewMessage> fitting() {
        return tooLarge.isEmpty() ? messages : messages.stream().filter(message -> !tooLarge.contains(message.target())).toList();
    }

    /**
     * The response to each item.
     *
     * @param results those of the messages that fit are next
     */
    List<ItemResponse> responses(Iterator<Result> results) {
        List<ItemResponse> responses = new ArrayList<>();
        for (NewMessage message : messages) {
            responses.add(!tooLarge.isEmpty() && tooLarge.contains(message.target()) ? ItemResponse.tooLarge(responses.size(), message)
                : ItemResponse.of(responses.size(), results.next()));
        }
        return responses;
    }
}
