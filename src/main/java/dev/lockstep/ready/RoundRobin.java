package dev.lockstep.ready;

import dev.lockstep.limit.Limits;
import dev.lockstep.limit.Uptime;
import java.util.Comparator;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A partition as the readiness index knows it, and the order in which partitions take turns. */
@NullMarked
final class RoundRobin {
    static final Comparator<Partition> BY_TURN = Comparator.<Partition>comparingLong(partition -> -partition.priority)
        .thenComparingLong(partition -> partition.servedAt).thenComparingLong(partition -> partition.id);

    private RoundRobin() {
    }

    enum State {
        /** Nothing is known that could be claimed, or a pop is looking at it. */
        IDLE,
        READY,
        /** Ready at a known time. */
        LATER,
        /** A worker of this node has the partition; nobody else needs to look at it. */
        HELD,
        /** Held, and an event has reported it since. */
        HELD_AND_READY,
        /** Ready, but an operator has paused it. */
        PAUSED,
        /** Ready, but a limit of its queue allows nothing more for the moment. */
        LIMITED
    }

    static final class Partition {
        final long id;
        /** What its next messages count for; null if that is not known, or without limits. */
        Limits.@Nullable Key limitKey;
        /** Whether its next messages may count for something else. */
        boolean limitKeyIsOld;
        /** The offset that was next when {@link #limitKey} was learnt. See {@link ReadinessRepository.Found#head}. */
        long head;
        /** The set that {@link LimitGates} keeps it in, if it is limited. */
        @Nullable TreeSet<Partition> heldBy;
        long queueId;
        /** Whether any number of pops may look at it at once. Then it stays ready until one finds it empty. */
        boolean shared;
        /** How many messages it had for the group when a pop last looked, besides those that the pop took. 0 if that is not known. */
        long backlog;
        long reportedAt;
        State state = State.IDLE;
        long priority;
        /** When it was served last, or else when the index learnt of it. */
        long servedAt;
        boolean served;
        long dueAt;
        /** Since when this node cannot decrypt its next message. */
        long unreadableSince = KnownPartitions.NEVER;
        /** Until then only an event makes it ready. */
        long restsUntil = KnownPartitions.NEVER;
        /** When its state was set last. */
        long movedAt = Uptime.now();

        Partition(long id, long servedAt) {
            this.id = id;
            this.servedAt = servedAt;
        }

        boolean wasServed() {
            return served;
        }
    }
}
