package dev.lockstep.worker;

import dev.lockstep.hold.HeldMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The messages that one slot has taken, in the order in which it handles them. */
@NullMarked
final class Assignment {
    /**
     * What became of them.
     *
     * @param lookAgain when to look at their partition again, null to wait for an event
     * @param undone all that were handled, if they shared a transaction that was rolled back
     */
    record Ending(@Nullable Duration lookAgain, List<HeldMessage> undone) {
        static Ending after(@Nullable Duration lookAgain) {
            return new Ending(lookAgain, List.of());
        }
    }

    private final List<HeldMessage> messages;
    private final @Nullable Long partitionId;
    private final Supplier<Optional<HeldMessage>> more;
    private int begun;

    /** The partition is null unless the slot has to release it. {@code more} is asked when the messages are used up. */
    Assignment(List<HeldMessage> messages, @Nullable Long partitionId, Supplier<Optional<HeldMessage>> more) {
        this.messages = new ArrayList<>(messages);
        this.partitionId = partitionId;
        this.more = more;
    }

    static Optional<Assignment> of(List<HeldMessage> messages, @Nullable Long partitionId) {
        return messages.isEmpty() ? Optional.empty() : Optional.of(new Assignment(messages, partitionId, Optional::empty));
    }

    /** Whether there is another message. If so, the caller has to handle it or give it back. */
    boolean hasNext() {
        if (begun == messages.size()) {
            more.get().ifPresent(messages::add);
        }
        return begun < messages.size();
    }

    HeldMessage next() {
        return messages.get(begun++);
    }

    List<HeldMessage> messages() {
        return messages;
    }

    @Nullable Long partitionId() {
        return partitionId;
    }
}
