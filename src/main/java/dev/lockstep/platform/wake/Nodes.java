package dev.lockstep.platform.wake;

import dev.lockstep.platform.BuildVersion;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** This node, and the other nodes of the same database that have sent something recently. */
@ApplicationScoped
class Nodes {
    static final long HEARTBEAT_NANOS = TimeUnit.SECONDS.toNanos(5);
    /** After this time without a notification, another node counts as gone. */
    static final long SILENCE_NANOS = 3 * HEARTBEAT_NANOS;

    private final String self = BuildVersion.DATA_FORMAT + "@" + UUID.randomUUID();
    private final Map<String, Long> lastSeen = new ConcurrentHashMap<>();
    private volatile boolean others;
    private final AtomicInteger gaps = new AtomicInteger();

    /** The name of this node; it changes with every start. */
    String self() {
        return self;
    }

    /** Whether there is another node to notify. */
    boolean hasOthers() {
        return others;
    }

    /** Records a sign of life of another node. Returns whether the node is new. */
    boolean add(String node) {
        boolean isNew = lastSeen.put(node, System.nanoTime()) == null;
        others = true;
        if (isNew) {
            noteGap();
        }
        return isNew;
    }

    /** This node, and the others that have sent something within this time. */
    List<String> heardWithin(Duration time) {
        long since = System.nanoTime() - time.toNanos();
        return Stream.concat(Stream.of(self), lastSeen.entrySet().stream().filter(seen -> seen.getValue() - since > 0).map(Map.Entry::getKey))
            .toList();
    }

    /** Commits of another node may have gone unreported. */
    void noteGap() {
        gaps.incrementAndGet();
    }

    int gaps() {
        return gaps.get();
    }

    /** Forgets the nodes that have been silent for long. */
    void forgetSilent() {
        long now = System.nanoTime();
        if (lastSeen.values().removeIf(at -> now - at > SILENCE_NANOS)) {
            noteGap();
        }
        others = !lastSeen.isEmpty();
    }
}
