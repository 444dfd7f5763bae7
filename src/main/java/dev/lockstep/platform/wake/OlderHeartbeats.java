package dev.lockstep.platform.wake;

import java.time.Duration;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Concludes from the notifications of one connection whether nodes of data format 2 are running. */
@NullMarked
final class OlderHeartbeats {
    /** A node that has lost its connection needs up to 15 seconds to notice it, and waits up to 30 before it listens again. */
    static final Duration SILENCE = Duration.ofSeconds(60);
    /** A UUID alone. Later nodes put their format before it. */
    private static final Pattern OLDER_NAME = Pattern.compile("[0-9a-f-]{36}");

    private final Consumer<Boolean> areRunning;
    private long silentSince;

    OlderHeartbeats(long listeningSince, Consumer<Boolean> areRunning) {
        this.silentSince = listeningSince;
        this.areRunning = areRunning;
    }

    /** Any other name, also this node's own, shows that notifications arrive, so that silence means something. */
    void heard(String node, long nanos) {
        if (OLDER_NAME.matcher(node).matches()) {
            silentSince = nanos;
            areRunning.accept(true);
        } else if (nanos - silentSince > SILENCE.toNanos()) {
            areRunning.accept(false);
        }
    }
}
