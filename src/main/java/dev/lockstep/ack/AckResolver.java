package dev.lockstep.ack;

import dev.lockstep.step.Ack;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/**
 * Decides which message each ack of a set means if messages share a transactionId: the first that no earlier ack has meant, or else the
 * last one.
 *
 * @param <M> a message
 */
@NullMarked
final class AckResolver<M> {
    private final Function<Ack, List<M>> candidates;
    private final Map<String, Deque<M>> remainingById = new HashMap<>();
    private final Set<M> meant = new HashSet<>();

    /** @param candidates the messages that an ack may mean, in order */
    AckResolver(Function<Ack, List<M>> candidates) {
        this.candidates = candidates;
    }

    /** Call it for the acks in their order. */
    Optional<M> resolve(Ack ack) {
        Deque<M> remaining = ack.offset().isPresent() ? new ArrayDeque<>(candidates.apply(ack))
            : remainingById.computeIfAbsent(ack.transactionId(), id -> new ArrayDeque<>(candidates.apply(ack)));
        while (remaining.size() > 1 && meant.contains(remaining.getFirst())) {
            remaining.removeFirst();
        }
        Optional<M> message = Optional.ofNullable(remaining.peekFirst());
        message.ifPresent(meant::add);
        return message;
    }
}
