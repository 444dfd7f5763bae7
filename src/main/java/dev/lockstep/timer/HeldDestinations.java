package dev.lockstep.timer;

import dev.lockstep.message.PartitionName;
import dev.lockstep.timer.TimerFiringRepository.Due;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.NullMarked;

/** The partitions that other transactions were found to hold. Their timers are passed over for a while, so that they delay no others. */
@NullMarked
final class HeldDestinations {
    /** One transaction may hold many partitions, and each is tried alone. */
    private static final Duration FURTHER_LOCK_WAIT = Duration.ofMillis(20);

    private record Destination(UUID tenant, PartitionName partition) {
    }

    private record Held(Due example, long until, long search) {
    }

    private final Map<Destination, Held> held = new ConcurrentHashMap<>();
    private final AtomicLong searches = new AtomicLong();

    void add(Due timer, Duration time) {
        held.put(new Destination(timer.tenant(), timer.destination()),
            new Held(timer, System.nanoTime() + time.toNanos(), searches.get()));
    }

    /** Returns a timer for each partition that the next search is to pass. Each is passed at least once, however long a round takes. */
    List<Due> refresh() {
        long last = searches.getAndIncrement();
        held.values().removeIf(one -> one.search() < last && one.until() - System.nanoTime() <= 0);
        return held.values().stream().map(Held::example).toList();
    }

    boolean isEmpty() {
        return held.isEmpty();
    }

    /** The timers for other partitions. */
    List<Due> others(List<Due> due) {
        return held.isEmpty() ? due
            : due.stream().filter(one -> !held.containsKey(new Destination(one.tenant(), one.destination()))).toList();
    }

    /** How long the next transaction waits for its partitions. */
    Duration lockWait() {
        return held.isEmpty() ? TimerFiringRepository.LOCK_WAIT : FURTHER_LOCK_WAIT;
    }
}
