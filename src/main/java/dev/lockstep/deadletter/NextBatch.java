package dev.lockstep.deadletter;

import dev.lockstep.deadletter.DeadLetterRepository.Place;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Where the next bulk call goes on. It carries the count along, so that only the first call reads all dead letters.
 *
 * @param remaining how many came behind that place; null if the next call has to count
 */
@NullMarked
record NextBatch(Place after, @Nullable Long remaining) {
    private static final Pattern COUNTED = Pattern.compile("([^/]*/[^/]*)/([0-9]{1,18})");

    /** Reads a {@link #text}, and refuses any other. */
    static NextBatch of(String text) {
        Matcher counted = COUNTED.matcher(text);
        return counted.matches() ? new NextBatch(Place.of(counted.group(1)), Long.valueOf(counted.group(2)))
            : new NextBatch(Place.of(text), null);
    }

    String text() {
        return remaining == null ? after.text() : after.text() + "/" + remaining;
    }
}
