package dev.lockstep.platform.wake;

import dev.lockstep.platform.upgrade.OlderFormat;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.NullMarked;

/** Concludes from the notifications of one connection whether nodes of each older data format are running. */
@NullMarked
final class OlderHeartbeats {
    /** A node that has lost its connection needs up to 15 seconds to notice it, and waits up to 30 before it listens again. */
    static final Duration SILENCE = Duration.ofSeconds(60);

    private final BiConsumer<OlderFormat, Boolean> areRunning;
    private final long listeningSince;
    private final Map<OlderFormat, Long> lastHeard = new EnumMap<>(OlderFormat.class);

    OlderHeartbeats(long listeningSince, BiConsumer<OlderFormat, Boolean> areRunning) {
        this.listeningSince = listeningSince;
        this.areRunning = areRunning;
    }

    /** A name of another format, also this node's own, shows that notifications arrive, so that silence means something. */
    void heard(String node, long nanos) {
        for (OlderFormat format : OlderFormat.values()) {
            if (format.hasNode(node)) {
                lastHeard.put(format, nanos);
                areRunning.accept(format, true);
            } else if (nanos - lastHeard.getOrDefault(format, listeningSince) > SILENCE.toNanos()) {
                areRunning.accept(format, false);
            }
        }
    }
}
