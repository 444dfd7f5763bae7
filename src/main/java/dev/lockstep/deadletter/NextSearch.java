package dev.lockstep.deadletter;

import dev.lockstep.deadletter.DeadLetterRepository.Place;
import dev.lockstep.platform.json.WireTime;
import java.time.Instant;
import org.jspecify.annotations.NullMarked;

/**
 * Where the next replay or deletion by a {@link ContentFilter} goes on.
 *
 * @param end when the first call began. Later dead letters are left alone, so a message that fails again is not replayed endlessly
 */
@NullMarked
record NextSearch(Place after, Instant end) {
    /** Reads a {@link #text}, and refuses any other. */
    static NextSearch of(String text) {
        int slash = text.lastIndexOf('/');
        return new NextSearch(Place.of(text.substring(0, Math.max(0, slash))),
            WireTime.parse(text.substring(slash + 1)).orElseThrow(Place::refusal));
    }

    String text() {
        return after.text() + "/" + WireTime.micros(end);
    }
}
