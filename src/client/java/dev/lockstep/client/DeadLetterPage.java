package dev.lockstep.client;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What one call of a search has found. A page can be empty although later ones are not. */
@NullMarked
public final class DeadLetterPage {
    private final List<FailedMessage> messages;
    private final long unreadable;
    private final @Nullable String next;

    /** Creates a page. The constructor is public so that test doubles can return one. */
    public DeadLetterPage(List<FailedMessage> messages, long unreadable, @Nullable String next) {
        this.messages = List.copyOf(messages);
        this.unreadable = unreadable;
        this.next = next;
    }

    /** The matches, the newest first. */
    public List<FailedMessage> messages() {
        return messages;
    }

    /** How many dead letters might match, but have a payload that the server cannot decrypt or read. */
    public long unreadable() {
        return unreadable;
    }

    /** Where the next page begins; empty if this is the last. */
    public Optional<String> next() {
        return Optional.ofNullable(next);
    }
}
