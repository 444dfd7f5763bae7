package dev.lockstep.pop;

import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Decides how long a pop waits beyond its timeout for a lease that is being claimed for it. */
@NullMarked
final class ClaimGrace {
    /** A client says with {@code Prefer: wait=SECONDS} (RFC 7240) how long it waits for the response. */
    static final String HEADER = "Prefer";
    /** Queen's clients give up 5 seconds after the timeout. */
    static final Duration USUAL = Duration.ofSeconds(3);

    private static final Pattern WAIT = Pattern.compile("(?:^|,)\\s*+wait\\s*+=\\s*+(\\d{1,9})\\s*+(?:$|[,;])", Pattern.CASE_INSENSITIVE);

    private ClaimGrace() {
    }

    /** Joins the lines of the header, and ignores a preference that it cannot read, as the RFC demands. */
    static Duration of(List<String> lines, long timeoutMillis) {
        Matcher wait = WAIT.matcher(String.join(",", lines));
        Duration offered = wait.find() ? Duration.ofSeconds(Long.parseLong(wait.group(1))).minusMillis(timeoutMillis) : USUAL;
        return offered.compareTo(USUAL) > 0 ? offered : USUAL;
    }
}
