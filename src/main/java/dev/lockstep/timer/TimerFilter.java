package dev.lockstep.timer;

import dev.lockstep.platform.Names;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.json.WireTime;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;

/**
 * Which timers a list has.
 *
 * @param queue null = of all queues
 * @param keyPrefix null = with any key
 * @param from due at or after; null = all before {@code to}
 * @param to due before; null = all
 * @param after the last timer of the page before, null for the first page
 */
record TimerFilter(String queue, String keyPrefix, Instant from, Instant to, Place after) {
    /** The place of a timer in the order in which they fire. */
    record Place(Instant dueAt, TimerKey key) {
        /** @throws Refusal bad_request if the text is not one of {@link #text} */
        static Place of(String text) {
            String[] parts = text.split("/", -1);
            if (parts.length != 3) {
                throw new Refusal(ErrorCode.BAD_REQUEST, "after must be the next of an earlier response");
            }
            return new Place(WireTime.read("after", parts[0]), new TimerKey(Names.ofSegment(parts[1]), Names.ofSegment(parts[2])));
        }

        String text() {
            return WireTime.micros(dueAt) + "/" + encoded(key.queue()) + "/" + encoded(key.timerKey());
        }

        private static String encoded(String name) {
            return URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
        }
    }

    /** Reads the parameters of a request; an empty text is an absent one. @throws Refusal bad_request if one of them is not valid */
    static TimerFilter of(String queue, String keyPrefix, String from, String to, String after) {
        if (queue != null && queue.indexOf('\0') >= 0) {
            throw new Refusal(ErrorCode.BAD_REQUEST, "queue holds a NUL");
        }
        return new TimerFilter(isAbsent(queue) ? null : queue, keyPrefix, isAbsent(from) ? null : WireTime.read("from", from),
            isAbsent(to) ? null : WireTime.read("to", to), isAbsent(after) ? null : Place.of(after));
    }

    private static boolean isAbsent(String text) {
        return text == null || text.isEmpty();
    }
}
