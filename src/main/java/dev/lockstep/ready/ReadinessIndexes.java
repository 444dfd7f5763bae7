package dev.lockstep.ready;

import dev.lockstep.claim.PopRequest;
import dev.lockstep.claim.PopTarget;
import dev.lockstep.group.GroupRepository;
import dev.lockstep.group.GrouplessRepository;
import dev.lockstep.group.Registration;
import dev.lockstep.group.SubscriptionMode;
import dev.lockstep.limit.Uptime;
import dev.lockstep.pause.Pauses;
import dev.lockstep.platform.contention.LockWait;
import dev.lockstep.platform.database.DatabaseException;
import dev.lockstep.platform.database.DatabaseFailure;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.job.PeriodicJob;
import dev.lockstep.platform.job.PeriodicJob.Run;
import dev.lockstep.platform.wake.NotificationListener;
import dev.lockstep.queue.QueueRepository;
import dev.lockstep.ready.ReadinessRepository.Page;
import dev.lockstep.ready.ReadinessRepository.Queue;
import dev.lockstep.ready.ReadinessRepository.Section;
import dev.lockstep.step.Ack;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;

/** The readiness indexes of this node, and their refills from the database. */
@ApplicationScoped
public class ReadinessIndexes implements PeriodicJob {
    private static final long IDLE_NANOS = TimeUnit.MINUTES.toNanos(5);
    /** Every event of a queue looks at the indexes of all its pinned pops, of which there may be one for each partition. */
    private static final long PINNED_IDLE_NANOS = TimeUnit.SECONDS.toNanos(5);
    /** An index that no pop has used for so long is refilled when the next pop comes. */
    private static final long ACTIVE_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final long FORGET_EVERY_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long TIDY_EVERY_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final Duration MIN_PAUSE = Duration.ofMillis(50);
    /** While no index is in use. The next pop ends the pause. */
    private static final Duration IDLE_PAUSE = Duration.ofSeconds(5);
    private static final Duration MAX_PAUSE = Duration.ofMillis(500);
    /** Refills that no pop needs take at most this part of the time, all indexes together. */
    private static final int PAUSE_FACTOR = 20;
    /** Partitions that one statement reads at most. */
    private static final int PAGE = 4096;
    /** Queues that one statement reads partitions of at most. */
    private static final int QUEUES_PER_PAGE = 64;

    /** @param queue null for discoveries */
    private record QueueKey(UUID tenant, String queue) {
    }

    private record IndexKey(PopTarget target, String group) {
    }

    @Inject
    private ReadinessRepository readiness;
    @Inject
    private QueueRepository queueRows;
    @Inject
    private GroupRepository groups;
    @Inject
    private Transactions transactions;
    @Inject
    private Pauses pauses;
    @Inject
    private NotificationListener notifications;

    private final Map<QueueKey, Map<IndexKey, ReadinessIndex>> indexes = new ConcurrentHashMap<>();
    private volatile Duration pause = MIN_PAUSE;
    private volatile boolean inUse;
    private volatile Run latest;
    private final PatrolPace patrols = new PatrolPace();
    private int knownGaps;
    private long tidiedAt = System.nanoTime();
    private long forgottenAt = System.nanoTime();

    /** The index for pops of a group. */
    public ReadinessIndex of(UUID tenant, PopTarget target, String group) {
        ReadinessIndex[] index = new ReadinessIndex[1];
        indexes.compute(new QueueKey(tenant, target.queue()), (key, known) -> {
            Map<IndexKey, ReadinessIndex> all = known == null ? new ConcurrentHashMap<>() : known;
            index[0] = all.computeIfAbsent(new IndexKey(target, group), one -> new ReadinessIndex(tenant, target, group, pauses::cover));
            index[0].touch();
            return all;
        });
        Run job = latest;
        if (!inUse && job != null) {
            job.repeat();
        }
        return index[0];
    }

    /** Whether a pop or a handler on this node may be waiting for messages of the queue. */
    public boolean hasWaiting(UUID tenant, String queue) {
        return of(tenant, queue).stream().anyMatch(ReadinessIndex::hasWaiting);
    }

    /** The indexes that an event of a queue may concern. @param queue null for all queues of the tenant */
    public List<ReadinessIndex> of(UUID tenant, String queue) {
        List<ReadinessIndex> all = new ArrayList<>();
        if (queue == null) {
            indexes.forEach((key, some) -> all.addAll(key.tenant().equals(tenant) ? some.values() : List.of()));
        } else {
            all.addAll(indexes.getOrDefault(new QueueKey(tenant, queue), Map.of()).values());
            all.addAll(indexes.getOrDefault(new QueueKey(tenant, null), Map.of()).values());
        }
        return all;
    }

    public List<ReadinessIndex> all() {
        List<ReadinessIndex> all = new ArrayList<>();
        indexes.values().forEach(some -> all.addAll(some.values()));
        return all;
    }

    private void forgetIdle() {
        indexes.keySet().forEach(key -> indexes.computeIfPresent(key, (same, some) -> {
            some.values().removeIf(index -> index.isIdle(index.target().isPinned() ? PINNED_IDLE_NANOS : IDLE_NANOS));
            return some.isEmpty() ? null : some;
        }));
    }

    /**
     * Pops of one group that wait on this node.
     *
     * @param partition null if they wait for any partition of the queue
     */
    public record WaitingCount(String queue, String group, String partition, int pops) {
    }

    /** Pops of a tenant's group that wait on this node for the same target. */
    public record Waiting(UUID tenant, String queue, String partition, String namespace, String task, String group, int pops) {
    }

    /** All pops that wait on this node. The queue is null for those that name a namespace or a task. */
    public List<Waiting> allWaiting() {
        return indexes.entrySet().stream().flatMap(ofQueue -> ofQueue.getValue().values().stream().map(index -> new Waiting(
            ofQueue.getKey().tenant(), index.target().queue(), index.target().partition(), index.target().namespace(),
            index.target().task(), index.group(), index.waiting()))).filter(some -> some.pops() > 0).toList();
    }

    /** The pops of a tenant that wait on this node, by what they wait for. */
    public List<WaitingCount> waiting(UUID tenant) {
        return of(tenant, null).stream().filter(index -> !index.target().isDiscovery())
            .map(index -> new WaitingCount(index.target().queue(), index.group(), index.target().partition(), index.waiting())).toList();
    }

    // -- refills ---------------------------------------------------------------------------------------------

    /** An index to refill. @param registering the pop whose group is registered if it is not, null for none */
    private record Step(ReadinessIndex index, PopRequest registering) {
        boolean mustList() {
            return index.refill().mustList(registering != null);
        }
    }

    /**
     * Refills the index if a pop could not say otherwise what is ready: on first contact, after a deletion, and if nothing is known to be
     * ready and the last refill was not just now. Creates the queue and registers the group if they are missing.
     */
    public void prepare(ReadinessIndex index, PopRequest request) {
        while (index.refill().isNeeded(index.isEmpty())) {
            // to wait for another thread's step is to wait for its locks
            LockWait.around(() -> {
                CompletableFuture<Void> otherThread = index.refill().begin();
                if (otherThread == null) {
                    take(List.of(new Step(index, request)));
                } else {
                    await(otherThread);
                }
                return index;
            }, true);
        }
    }

    /** Adds what acks in SQL have freed, for a pop that does not wait for their event. */
    public void checkLeases(ReadinessIndex index) {
        index.checkLeases(partitionIds -> transactions.prepare(() -> readiness.withoutLease(index.group(), partitionIds)));
    }

    private static void await(CompletableFuture<Void> step) {
        Duration limit = LockWait.timeout();
        long start = System.nanoTime();
        try {
            (limit == null ? step : step.copy().orTimeout(limit.toMillis(), TimeUnit.MILLISECONDS)).join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof TimeoutException) {
                throw DatabaseException.lockTimeout();
            }
            // if the other thread has given up a lock early, this one takes the step itself
            boolean isEarly = DatabaseFailure.isLockTimeout(e) && System.nanoTime() - start < TimeUnit.SECONDS.toNanos(10);
            if (!isEarly || LockWait.isShort()) {
                throw e.getCause() instanceof RuntimeException failure ? failure : e;
            }
        }
    }

    @Override
    public String name() {
        return "readiness-refill";
    }

    @Override
    public Duration pause() {
        return pause;
    }

    /** Refills the indexes in use that are due. An index that has not read all of its queues yet is refilled without a pause. */
    @Override
    public void run(Run run) {
        latest = run;
        long start;
        boolean isFirstPass;
        do {
            start = System.nanoTime();
            isFirstPass = refillDue();
        } while (isFirstPass && run.continues());
        Duration wanted = Duration.ofNanos(PAUSE_FACTOR * (System.nanoTime() - start));
        Duration atLeast = inUse ? MIN_PAUSE : IDLE_PAUSE;
        pause = wanted.compareTo(atLeast) < 0 ? atLeast : wanted.compareTo(MAX_PAUSE) > 0 ? MAX_PAUSE : wanted;
        if (start - forgottenAt >= FORGET_EVERY_NANOS) {
            forgottenAt = start;
            forgetIdle();
        }
        if (start - tidiedAt >= TIDY_EVERY_NANOS) {
            tidiedAt = start;
            tidy();
        }
        patrol();
    }

    /** Indexes that nobody uses take a step first, which shows whether another node has deleted their queue or group. */
    private void tidy() {
        takeDue(index -> index.isIdle(TIDY_EVERY_NANOS) && index.knowsPartitions());
        all().forEach(index -> index.forgetFinished(Uptime.now()));
    }

    private void patrol() {
        int gaps = notifications.gaps();
        boolean isNotified = notifications.isWorking();
        if (gaps != knownGaps || !isNotified) {
            knownGaps = gaps;
            all().forEach(index -> index.refill().distrustEvents(isNotified));
        }
        long began = Uptime.now();
        if (patrols.isDue(began) && takeDue(index -> index.refill().isPatrolling())) {
            patrols.noteStep(began, Uptime.now());
        }
    }

    /** Takes the next step of such indexes, all by one statement, and returns whether any was due. Chance picks among too many. */
    private boolean takeDue(Predicate<ReadinessIndex> isWanted) {
        List<ReadinessIndex> wanted = all();
        wanted.removeIf(isWanted.negate());
        Collections.shuffle(wanted);
        List<Step> due = new ArrayList<>();
        for (ReadinessIndex index : wanted) {
            Step step = new Step(index, index.firstWaiting().map(WaitingPop::request).orElse(null));
            if (due.size() < QUEUES_PER_PAGE && index.refill().isDue(false) && index.refill().begin() == null) {
                due.add(step);
            }
        }
        if (!due.isEmpty()) {
            take(due);
        }
        return !due.isEmpty();
    }

    /** Takes the next steps, all by one statement. Returns whether one of the indexes has not read all of its queues yet. */
    private boolean refillDue() {
        List<Step> due = new ArrayList<>();
        inUse = false; // first, so that a pop that comes now starts another run
        for (ReadinessIndex index : all()) {
            PopRequest registering = index.firstWaiting().map(WaitingPop::request).orElse(null);
            boolean isActive = registering != null || !index.isIdle(ACTIVE_NANOS);
            inUse |= isActive;
            if (due.size() < QUEUES_PER_PAGE && isActive && !index.refill().isPatrolling()
                && index.refill().isDue(registering != null) && index.refill().begin() == null) {
                due.add(new Step(index, registering));
            }
        }
        if (!due.isEmpty()) {
            take(due);
        }
        return due.stream().anyMatch(step -> step.index().refill().isFirstPass());
    }

    private void take(List<Step> steps) {
        long start = System.nanoTime();
        RuntimeException failure = null;
        try {
            steps.stream().filter(Step::mustList).forEach(this::list);
            read(steps);
        } catch (RuntimeException e) {
            failure = e;
            throw e;
        } finally {
            long nanos = (System.nanoTime() - start) / steps.size();
            for (Step step : steps) {
                step.index().refill().end(nanos, failure);
            }
        }
    }

    private void list(Step step) {
        Refill refill = step.index().refill();
        int changes = refill.changes();
        List<Queue> queues = transactions.call(() -> list(step.index(), step.registering()));
        step.index().noteGroup(queues.stream().anyMatch(Queue::conflation), queues.stream().anyMatch(Queue::filtered));
        refill.list(queues, changes);
    }

    private List<Queue> list(ReadinessIndex index, PopRequest registering) {
        PopTarget target = index.target();
        boolean registers = registering != null && !target.isPinned();
        Pipeline pipeline = new Pipeline();
        if (registers && !target.isDiscovery()) {
            queueRows.createQueues(pipeline, index.tenant(), List.of(target.queue()), name -> registering.isOfJms());
            register(pipeline, index, List.of(target.queue()), registering);
        }
        Rows<Queue> queues = readiness.list(pipeline, index.tenant(), target, index.group());
        readiness.run(pipeline);
        List<String> unregistered = queues.list().stream().filter(queue -> !queue.registered()).map(Queue::name).toList();
        if (!registers || unregistered.isEmpty()) {
            return queues.list();
        }
        Pipeline rest = new Pipeline();
        register(rest, index, unregistered, registering);
        Rows<Queue> all = readiness.list(rest, index.tenant(), target, index.group());
        readiness.run(rest);
        return all.list();
    }

    private void register(Pipeline pipeline, ReadinessIndex index, Collection<String> queues, PopRequest request) {
        if (index.group().equals(Ack.QUEUE_MODE)) {
            GrouplessRepository.register(pipeline, index.tenant(), queues);
            return;
        }
        SubscriptionMode mode = request.subscription().mode();
        // a group that was deleted while its consumers went on has missed nothing
        Instant startAt = mode.isNew() ? index.refill().registeredUntil() : request.subscription().from();
        groups.register(pipeline, index.tenant(),
            queues.stream().map(queue -> new Registration(queue, index.group(), mode, startAt, request.conflation(), request.where()))
                .toList());
    }

    private void read(List<Step> steps) {
        List<Section> sections = new ArrayList<>();
        List<ReadinessIndex> readers = new ArrayList<>();
        for (Step step : steps) {
            for (Section section : step.index().refill().next(QUEUES_PER_PAGE / steps.size())) {
                sections.add(section);
                readers.add(step.index());
            }
        }
        if (sections.isEmpty()) {
            return;
        }
        List<Page> pages = transactions.call(() -> readiness.read(sections, PAGE / sections.size(), (place, tenant, queue) ->
            readers.get(place).tenant().equals(tenant)
                && !readers.get(place).refill().knowsOtherwise(sections.get(place).queueId(), queue)));
        for (int i = 0; i < pages.size(); i++) {
            ReadinessIndex index = readers.get(i);
            if (pages.get(i) != null) {
                index.add(sections.get(i).queueId(), pages.get(i));
            }
            index.refill().read(sections.get(i), pages.get(i));
        }
    }
}
