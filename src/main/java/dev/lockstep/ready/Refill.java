package dev.lockstep.ready;

import dev.lockstep.claim.PopTarget;
import dev.lockstep.platform.wake.GroupDeleted;
import dev.lockstep.ready.ReadinessRepository.Effort;
import dev.lockstep.ready.ReadinessRepository.Page;
import dev.lockstep.ready.ReadinessRepository.Queue;
import dev.lockstep.ready.ReadinessRepository.Section;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * How far a readiness index has read its queues, and when it has to read them again. A pass reads all partitions, page by page. The next
 * one begins within a second, so that partitions are found of which no event has arrived.
 *
 * <p>Passes take at most a twentieth of the time. So the larger the queue, the longer it takes to find such partitions. The faster
 * of the last two passes counts: one slow statement must not postpone the next pass of a small queue. A slow database must not postpone it
 * either, because it may recover at any moment. So a pause exceeds a second only if the work of reading the partitions justifies that.
 *
 * <p>Once a pass has met many finished partitions, the following ones are <em>patrols</em>: no pop takes part in them, and the node reads
 * their pages at its own slow pace. That ends as soon as the index is known to lack something.
 */
public final class Refill {
    private static final int PAUSE_FACTOR = 20;
    private static final long MIN_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(2);
    private static final long UNEXPLAINED_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);
    /** Caps the reading time that counts for one partition. A healthy database needs far less, so any excess has another cause. */
    private static final long MAX_NANOS_PER_PARTITION = TimeUnit.MICROSECONDS.toNanos(200);
    private static final long PASS_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(900);

    /** More finished partitions than these are left to patrols. */
    private static final int MANY_FINISHED = 4096;

    private final PopTarget target;
    private final String group;
    private final LongSupplier clock;
    /** The queues of the target by id, as they were last listed. */
    private final Map<Long, Queue> queues = new HashMap<>();
    /** Queues that events named and that did not belong to the target. */
    private final Set<Long> otherQueues = new HashSet<>();
    /** What the pass has still to read of each queue. */
    private final Map<Long, Section> unread = new LinkedHashMap<>();
    /** The public id of the queue as it was last listed. Null before that, and for a discovery. */
    private volatile UUID queueId;
    private boolean hasNewQueue;
    private boolean listed;
    private boolean registered;
    private int changes;
    /** Until when the group is known to have been registered. Null if it is not known ever to have been. */
    private Instant registeredUntil;
    private boolean complete;
    /** Whether the index lacks partitions that only a new pass is sure to find. */
    private boolean isPassOwed;
    /** Whether the pass that is under way looks for partitions that the index is known to lack. */
    private boolean isSearching;
    private long finished;
    private long finishedInLastPass;
    private long beganAt;
    private long tookNanos;
    private Effort effort = Effort.NONE;
    private long lastPauseNanos;
    private long pauseEndsAt;
    private CompletableFuture<Void> step;

    Refill(PopTarget target, String group, LongSupplier clock) {
        this.clock = clock;
        this.target = target;
        this.group = group;
    }

    // -- what changes the queues -----------------------------------------------------------------------------

    /** The priority of one of the target's queues. Null if the queue is not known to be one. */
    synchronized Long priority(long queueId) {
        Queue queue = queues.get(queueId);
        return queue == null ? null : queue.priority();
    }

    /** The public id of the target's queue as it was last listed, even if it has been deleted since. Empty for a discovery. */
    public Optional<UUID> queueId() {
        return Optional.ofNullable(queueId);
    }

    /** Returns true once after another queue has taken the place of the target's. */
    synchronized boolean takeNewQueue() {
        boolean had = hasNewQueue;
        hasNewQueue = false;
        return had;
    }

    /** Whether the id was listed with another name, so that it has been given out again. */
    synchronized boolean knowsOtherwise(long queueId, String name) {
        Queue queue = queues.get(queueId);
        return queue != null && !queue.name().equals(name);
    }

    /** An event named a queue that is not among the target's. It may be a new queue of a discovery's namespace. */
    synchronized void noteUnknownQueue(long queueId) {
        if (target.isDiscovery() && otherQueues.add(queueId)) {
            listed = false;
            changes++;
        }
    }

    /** The queue or the group may have been deleted. @param newSince see {@link GroupDeleted}, null if that is not known */
    public synchronized void forgetQueues(Instant newSince) {
        queues.clear();
        unread.clear();
        listed = false;
        registered = false;
        complete = false;
        changes++;
        if (newSince != null && registeredUntil != null) {
            registeredUntil = newSince;
        }
    }

    /** The group is not registered on all queues. The next pop registers it. */
    synchronized void forgetRegistration() {
        registered = false;
    }

    // -- when to take the next step --------------------------------------------------------------------------

    /** Whether a pop needs the next step before it can say what is ready. @param isEmpty whether nothing is known to be ready */
    synchronized boolean isNeeded(boolean isEmpty) {
        return !listed || !registered
            || isEmpty && !isPatrolling() && (isPassOwed || !unread.isEmpty() || clock.getAsLong() >= pauseEndsAt);
    }

    /** Whether the next step is due though no pop needs it. @param waits whether pops wait */
    synchronized boolean isDue(boolean waits) {
        long now = clock.getAsLong();
        return step == null && (listed || waits)
            && (!listed || !registered && waits || !unread.isEmpty()
                || (isPassOwed || isPatrolling() || now >= pauseEndsAt) && now - beganAt >= PASS_INTERVAL_NANOS);
    }

    /** Whether the index has never read all of its queues. */
    synchronized boolean isFirstPass() {
        return !complete;
    }

    /** Whether the next step only looks for what no event has reported, among many finished partitions. */
    synchronized boolean isPatrolling() {
        return complete && listed && registered && !isPassOwed && !isSearching && finishedInLastPass > MANY_FINISHED;
    }

    /** Events may be missing, so the next pass is no patrol. @param isOver whether they arrive again, so that one pass is enough */
    synchronized void distrustEvents(boolean isOver) {
        isPassOwed |= isOver && Math.max(finished, finishedInLastPass) > MANY_FINISHED;
        finishedInLastPass = 0;
    }

    /** Whether the queues were listed, and the group is missing on one of them. */
    synchronized boolean lacksGroup() {
        return listed && !registered;
    }

    /** The next pass is due at once, because the index had to drop partitions, or an event could not name all. */
    synchronized void repeat() {
        isPassOwed = true;
    }

    /** Returns null if the caller is to take the next step, and call {@link #end}. Otherwise the result is done when another thread has. */
    synchronized CompletableFuture<Void> begin() {
        if (step != null) {
            return step;
        }
        step = new CompletableFuture<>();
        return null;
    }

    /** @param failure what the threads get that wait for the step, null if it succeeded */
    void end(long nanos, RuntimeException failure) {
        CompletableFuture<Void> ended;
        synchronized (this) {
            ended = step;
            step = null;
            tookNanos += nanos;
            if (listed && unread.isEmpty()) {
                complete = true;
                isSearching = false;
                finishedInLastPass = finished;
                long pause = pauseForPass();
                pauseEndsAt = clock.getAsLong() + Math.max(MIN_PAUSE_NANOS, Math.min(lastPauseNanos, pause));
                lastPauseNanos = pause;
            }
        }
        if (failure == null) {
            ended.complete(null);
        } else {
            ended.completeExceptionally(failure);
        }
    }

    private long pauseForPass() {
        // receiving and indexing the partitions may take as long as reading them
        long reading = Math.min(2 * effort.nanos(), effort.partitions() * MAX_NANOS_PER_PARTITION);
        return Math.min(PAUSE_FACTOR * tookNanos, Math.max(UNEXPLAINED_PAUSE_NANOS, PAUSE_FACTOR * reading));
    }

    // -- the steps -------------------------------------------------------------------------------------------

    /** Whether the queues have to be listed before more partitions are read. @param registers whether that also registers the group */
    synchronized boolean mustList(boolean registers) {
        return !listed || registers && !registered || unread.isEmpty() && (target.isDiscovery() || queues.isEmpty())
            || target.isDiscovery() && isPatrolling();
    }

    /** To be passed to {@link #list}: tells it whether anything has changed in between. */
    synchronized int changes() {
        return changes;
    }

    /** Where a group starts that reads new messages and has to be registered again. Null for now. */
    synchronized Instant registeredUntil() {
        return registeredUntil;
    }

    /** Takes in the list of the target's queues. What is new among them is read by this pass. */
    synchronized void list(List<Queue> found, int changesBefore) {
        if (unread.isEmpty()) {
            beginPass(found);
        } else {
            found.stream().filter(queue -> !queues.containsKey(queue.id())).forEach(this::addUnread);
            // a group that is registered again may start elsewhere
            isPassOwed |= complete && !registered;
        }
        isSearching |= !registered || found.stream().anyMatch(queue -> !queues.containsKey(queue.id()));
        queues.clear();
        found.forEach(queue -> queues.put(queue.id(), queue));
        otherQueues.removeAll(queues.keySet());
        if (!target.isDiscovery() && !found.isEmpty()) {
            hasNewQueue |= queueId != null && !queueId.equals(found.getFirst().publicId());
            queueId = found.getFirst().publicId();
        }
        listed = changes == changesBefore;
        registered = found.stream().allMatch(Queue::registered);
        found.stream().filter(Queue::registered).findFirst().ifPresent(queue -> registeredUntil = queue.listedAt());
    }

    private void beginPass(Collection<Queue> all) {
        beganAt = clock.getAsLong();
        isSearching = isPassOwed;
        isPassOwed = false;
        finished = 0;
        tookNanos = 0;
        effort = Effort.NONE;
        all.forEach(this::addUnread);
    }

    private void addUnread(Queue queue) {
        unread.put(queue.id(), target.isPinned() ? new Section(queue.id(), group, target.partition(), 1)
            : new Section(queue.id(), group, "", Integer.MAX_VALUE));
    }

    /** The sections to read next, at most so many. Begins a pass if none is under way. */
    synchronized List<Section> next(int limit) {
        if (unread.isEmpty()) {
            beginPass(queues.values());
        }
        return unread.values().stream().limit(limit).toList();
    }

    /** Takes in how far a section was read. @param page null if the queue is gone */
    synchronized void read(Section section, Page page) {
        if (unread.get(section.queueId()) != section) {
            // the queues were forgotten meanwhile
            return;
        }
        if (page == null) {
            forgetQueues(null);
            return;
        }
        effort = effort.plus(page.effort());
        finished += page.effort().partitions() - page.found().size();
        if (page.isLast() || target.isPinned()) {
            unread.remove(section.queueId());
        } else {
            unread.put(section.queueId(), section.after(page.lastName()));
        }
        if (page.registered()) {
            registeredUntil = page.readAt();
        } else if (!target.isPinned()) {
            registered = false;
        }
    }
}
