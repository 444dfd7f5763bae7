package dev.lockstep.internal;

import dev.lockstep.step.Ack;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.NullMarked;

/** Makes the acks of one pop unambiguous, so that they can be sent in any order. */
@NullMarked
public final class PoppedAcks {
    private PoppedAcks() {
    }

    /**
     * Pairs each message with its ack. An ack gets an offset only if another message has the same ack: servers of earlier releases warn
     * of that field.
     */
    public static <M, R> List<R> pair(List<M> messages, Function<M, Ack> ackOf, ToLongFunction<M> offsetOf, BiFunction<M, Ack, R> paired) {
        Set<Ack> seen = new HashSet<>();
        Set<Ack> ambiguous = new HashSet<>();
        messages.stream().map(ackOf).filter(ack -> !seen.add(ack)).forEach(ambiguous::add);
        return messages.stream().map(message -> {
            Ack ack = ackOf.apply(message);
            return paired.apply(message, ambiguous.contains(ack) ? ack.offset(offsetOf.applyAsLong(message)) : ack);
        }).toList();
    }
}
