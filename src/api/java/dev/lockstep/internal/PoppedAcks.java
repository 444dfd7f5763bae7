package dev.lockstep.internal;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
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
    public static <M, A, R> List<R> pair(List<M> messages, Function<M, A> ackOf, BiFunction<M, A, A> withOffset,
                                         BiFunction<M, A, R> paired) {
        Set<A> seen = new HashSet<>();
        Set<A> ambiguous = new HashSet<>();
        messages.stream().map(ackOf).filter(ack -> !seen.add(ack)).forEach(ambiguous::add);
        return messages.stream().map(message -> {
            A ack = ackOf.apply(message);
            return paired.apply(message, ambiguous.contains(ack) ? withOffset.apply(message, ack) : ack);
        }).toList();
    }
}
