package dev.lockstep.hold;

import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/** Knows since when this node could have recorded every heartbeat. A silence that began earlier may be its own fault. */
@NullMarked
@ApplicationScoped
public class Hearing {
    /** Between two heartbeats, and between two looks for silent holders. */
    static final Duration BEAT = Duration.ofSeconds(2);
    static final Duration SILENCE = Duration.ofSeconds(10);
    private static final Duration OUTAGE = Duration.ofSeconds(5);

    private long since = System.nanoTime();
    private long workedAt = since;

    /** Notes that the node has just reached its database, and returns whether it has done so for the length of a silence. */
    synchronized boolean noteContact(long now) {
        if (now - workedAt > OUTAGE.toNanos()) {
            since = now;
        }
        workedAt = now;
        return now - since >= SILENCE.toNanos();
    }

    synchronized void noteLostHeartbeat(long now) {
        since = now;
    }
}
