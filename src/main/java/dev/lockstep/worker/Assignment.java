package dev.lockstep.worker;

import dev.lockstep.hold.HeldMessage;
import dev.lockstep.hold.Recheck;
import dev.lockstep.internal.PrefetchPolicy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** The messages that one slot has taken, in the order in which it handles them. */
@NullMarked
final class Assignment {
    /**
     * How an assignment ended.
     *
     * @param undone the messages of a shared transaction that was rolled back. They run again one by one, so that only the one that
     *     fails loses an attempt
     */
    record Ending(Recheck recheck, List<HeldMessage> undone) {
        static Ending of(Recheck recheck) {
            return new Ending(recheck, List.of());
        }

        static Ending after(Duration delay) {
            return of(Recheck.after(delay));
        }
    }

    private final List<HeldMessage> messages;
    private final Supplier<Optional<HeldMessage>> more;
    private final BiConsumer<List<HeldMessage>, Ending> onEnd;
    private final long since = System.nanoTime();
    private int begun;

    /** {@code more} is asked when the messages are used up. {@code onEnd} gets all messages, including those. */
    Assignment(List<HeldMessage> messages, Supplier<Optional<HeldMessage>> more, BiConsumer<List<HeldMessage>, Ending> onEnd) {
        this.messages = new ArrayList<>(messages);
        this.more = more;
        this.onEnd = onEnd;
    }

    /** An assignment of exactly these messages; empty if there are none. */
    static Optional<Assignment> of(List<HeldMessage> messages, Consumer<Ending> onEnd) {
        return messages.isEmpty() ? Optional.empty()
            : Optional.of(new Assignment(messages, Optional::empty, (all, ending) -> onEnd.accept(ending)));
    }

    /** Whether there is another message. If so, the caller has to handle it or give it back. */
    boolean hasNext() {
        if (begun == messages.size()) {
            more.get().ifPresent(messages::add);
        }
        return begun < messages.size();
    }

    /** Whether the next message has waited so long behind the others that it must be given back. */
    boolean isStale() {
        long waited = System.nanoTime() - since;
        return begun > 0 && begun < messages.size()
            && (waited > PrefetchBuffer.MAX_WAIT.toNanos() || PrefetchPolicy.hasExpired(waited, messages.get(begun).message().ttlMillis()));
    }

    HeldMessage next() {
        return messages.get(begun++);
    }

    List<HeldMessage> messages() {
        return messages;
    }

    /** Tells the source that the slot is done. Must be called exactly once. */
    void end(Ending ending) {
        onEnd.accept(messages, ending);
    }
}
