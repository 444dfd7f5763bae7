package dev.lockstep.ready;

import static dev.lockstep.claim.DeliverySamples.G;
import static dev.lockstep.claim.DeliverySamples.NOW;
import static dev.lockstep.claim.DeliverySamples.TENANT;
import static dev.lockstep.claim.DeliverySamples.autoAcking;
import static dev.lockstep.claim.DeliverySamples.decide;
import static dev.lockstep.claim.DeliverySamples.leasing;
import static dev.lockstep.claim.DeliverySamples.request;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.claim.ClaimDecision;
import dev.lockstep.claim.Delivery;
import dev.lockstep.claim.DeliverySamples.Partition;
import dev.lockstep.claim.PopRequest;
import dev.lockstep.claim.PopTarget;
import dev.lockstep.cursor.CursorKey;
import dev.lockstep.limit.Allowance;
import dev.lockstep.limit.Allowance.Leased;
import dev.lockstep.limit.Limits;
import dev.lockstep.limit.Uptime;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.platform.wake.PartitionsReady;
import dev.lockstep.platform.wake.ReadyPartitions;
import dev.lockstep.platform.wake.RemotePartitionsReady;
import dev.lockstep.ready.ReadinessIndex.Selection;
import dev.lockstep.ready.ReadinessRepository.Effort;
import dev.lockstep.ready.ReadinessRepository.Found;
import dev.lockstep.ready.ReadinessRepository.Page;
import dev.lockstep.ready.ReadinessRepository.Queue;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ReadinessIndexTest {
    private static final UUID ID = UUID.randomUUID();
    private static final long QUEUE = 1;
    private static final Duration NOW_READY = Duration.ZERO;
    private static final Duration SOON = Duration.ofMillis(5);
    private static final Duration LONG = Duration.ofHours(1);
    private static final KnownPartitions.Paused NOTHING_PAUSED = (queueId, partitionId, group) -> false;

    private ReadinessIndex index = index(PopTarget.queue("q"));

    private static ReadinessIndex index(PopTarget target) {
        return listed(new ReadinessIndex(TENANT, target, G, NOTHING_PAUSED), new Queue(QUEUE, ID, "q", 0, true, NOW, false, false));
    }

    private static ReadinessIndex listed(ReadinessIndex index, Queue... queues) {
        index.refill().list(List.of(queues), index.refill().changes());
        return index;
    }

    private void ready(long... partitionIds) {
        LongStream.of(partitionIds).forEach(index::add);
    }

    private List<Long> takeAll() {
        return index.take(Integer.MAX_VALUE);
    }

    private static Delivery delivery(PopRequest request, Partition... candidates) {
        ClaimDecision decision = decide(request, candidates);
        return new Delivery(List.of(), decision.claims(), decision, null, "");
    }

    /** A pop takes the only message of a partition and settles it. */
    private void serve(long partitionId) {
        index.learn(delivery(autoAcking(request(1, 1)), new Partition(partitionId, 0, 1)), true);
    }

    private static Page page(Found... found) {
        return new Page(true, NOW, "p", true, List.of(found), Effort.NONE);
    }

    private static PartitionsReady event(long queueId, String group, Long... partitionIds) {
        return new PartitionsReady(TENANT, "q", queueId, group, List.of(partitionIds));
    }

    // -- forgetting ------------------------------------------------------------------------------------------

    private List<Long> knownAfter(int seconds) {
        index.forgetFinished(Uptime.now() + Duration.ofSeconds(seconds).toNanos());
        return index.deliverable(LongStream.rangeClosed(1, 4).boxed());
    }

    /** Partition 1 is held, 2 is finished, 3 is delayed and 4 is ready. */
    private void fillWithEachState() {
        index.add(event(QUEUE, null, 1L, 2L, 3L, 4L));
        index.hold();
        index.take(2);
        index.addLater(3, LONG);
    }

    @Test
    void forgetsAFinishedPartitionAfterAMinute() {
        fillWithEachState();
        assertEquals(List.of(1L, 2L, 3L, 4L), knownAfter(30));
        assertEquals(List.of(1L, 3L, 4L), knownAfter(60));
        index.add(event(QUEUE, null, 2L));
        assertEquals(Set.of(2L, 4L), Set.copyOf(takeAll()));
    }

    @Test
    void forgetsADeletedQueueButNotANewOneOfItsName() {
        fillWithEachState();
        index.add(event(QUEUE + 1, null, 5L));
        listed(index, new Queue(QUEUE + 1, ID, "q", 0, true, NOW, false, false));
        assertEquals(List.of(1L), knownAfter(60));
        assertEquals(List.of(5L), takeAll());
    }

    @Test
    void forgetsADeletedGroup() {
        fillWithEachState();
        index.refill().forgetRegistration();
        assertEquals(List.of(1L), knownAfter(60));
        assertTrue(index.refill().isNeeded(false));
    }

    @Test
    void readsTheQueueAgainIfAnEventCannotNameAllPartitions() {
        Refill refill = index.refill();
        refill.begin();
        refill.read(refill.next(1).get(0), new Page(true, NOW, "z", true, List.of(), new Effort(1_000_000, 0)));
        refill.end(0, null);
        ReadyPartitions ready = new ReadyPartitions(TENANT);
        LongStream.rangeClosed(1, ReadyPartitions.MAX_NAMED).forEach(id -> ready.add(QUEUE, "q", G, id));
        ready.events().forEach(index::add);
        assertFalse(refill.isNeeded(true));

        ready.add(QUEUE, "q", G, 20_000);
        ready.events().forEach(index::add);
        assertEquals(ReadyPartitions.MAX_NAMED, index.ready());
        assertTrue(refill.isNeeded(true));
    }

    // -- pauses ----------------------------------------------------------------------------------------------

    @Test
    void leavesOutWhatIsPausedUntilThePauseEnds() {
        Set<Long> paused = new HashSet<>(Set.of(2L));
        index = listed(new ReadinessIndex(TENANT, PopTarget.queue("q"), G,
            (queueId, partitionId, group) -> queueId == QUEUE && group.equals(G) && paused.contains(partitionId)),
            new Queue(QUEUE, ID, "q", 0, true, NOW, false, false));

        index.add(event(QUEUE, null, 1L, 2L));
        index.add(QUEUE, page(new Found(2, NOW_READY, null, false, false, 0)));
        assertEquals(1, index.ready());
        assertEquals(List.of(1L), takeAll());

        paused.clear();
        index.add(event(QUEUE, null, 2L));
        assertEquals(0, index.ready());
        index.reconsider();
        assertEquals(1, index.ready());

        paused.add(2L);
        index.reconsider();
        assertEquals(List.of(), takeAll());
    }

    @Test
    void pausesAPartitionThatAWorkerHoldsOnceItIsReleased() {
        Set<Long> paused = new HashSet<>();
        index = listed(new ReadinessIndex(TENANT, PopTarget.queue("q"), G, (queueId, partitionId, group) -> paused.contains(partitionId)),
            new Queue(QUEUE, ID, "q", 0, true, NOW, false, false));
        index.add(event(QUEUE, null, 1L));
        assertEquals(Optional.of(1L), index.hold());

        paused.add(1L);
        index.reconsider();
        index.release(1, NOW_READY);
        assertEquals(Optional.empty(), index.hold());

        paused.clear();
        index.reconsider();
        assertEquals(Optional.of(1L), index.hold());
    }

    // -- limits ----------------------------------------------------------------------------------------------

    /** A pop takes a message of partition 1, and the limit allows none of partition 2. */
    private void reachTheLimit(String limitKey, boolean shared) {
        reachTheLimit(limitKey, shared, Uptime.now());
        assertEquals(List.of(), takeAll());
    }

    private void reachTheLimit(String limitKey, boolean shared, long askedAt) {
        Limits limits = new Limits(1, 0, 1, limitKey, shared);
        ClaimDecision decision = decide(request(2, 2), new Partition(1, 0, 1).limited(limits), new Partition(2, 0, 1).limited(limits));
        Map<Limits.Key, Allowance> allowances = new HashMap<>();
        List<Leased> ofOthers = List.of(new Leased(new CursorKey(2, "other"), 1, 60_000));
        decision.candidates().forEach(candidate -> allowances.computeIfAbsent(candidate.limitKey(G),
            key -> new Allowance(limits, key, askedAt, NOW, NOW, true, candidate.partitionId() == 1 ? List.of() : ofOthers)));
        decision.limit(allowances);
        index.learn(new Delivery(List.of(), decision.claims(), decision, null, ""), false);
        assertEquals(List.of(2L), decision.denied());
    }

    @Test
    void holdsPopsBackUntilTheirGroupReleasesMessages() {
        reachTheLimit("queue", false);
        index.add(event(QUEUE, null, 3L));
        index.add(event(QUEUE, "other", 3L));
        assertEquals(0, index.ready());
        assertFalse(index.isEmpty());
        assertTrue(index.add(event(QUEUE, G, 1L)));
        assertEquals(1, takeAll().size());
        assertTrue(index.release(QUEUE, List.of(1L), true));
        assertEquals(1, takeAll().size());
    }

    @Test
    void missesNoReleaseWhileTheDatabaseIsAsked() {
        long askedAt = Uptime.now();
        index.add(event(QUEUE, G, 3L));
        reachTheLimit("queue", false, askedAt);
        assertEquals(1, takeAll().size());
        long askedAgainAt = Uptime.now();
        index.add(event(QUEUE, "other", 3L));
        reachTheLimit("queue", false, askedAgainAt);
        assertEquals(List.of(), takeAll());
    }

    /** A pop that waits on one partition does not know the others. */
    @Test
    void theOnlyGateOpensWhenAPartitionIsReleasedWhoseKeyIsNotKnown() {
        reachTheLimit("/customer", false);
        assertTrue(index.release(QUEUE, List.of(99L), true));
        assertEquals(List.of(2L), takeAll());
    }

    @Test
    void aSharedLimitOpensWhenAnyGroupReleasesMessages() {
        reachTheLimit("queue", true);
        assertTrue(index.add(event(QUEUE, "other", 1L)));
        assertEquals(List.of(2L), takeAll());
    }

    @Test
    void holdsNoPartitionsOfOtherKeysBack() {
        reachTheLimit("partition", true);
        index.add(event(QUEUE, null, 2L, 3L));
        assertEquals(List.of(3L), takeAll());
        index.add(event(QUEUE, "other", 3L));
        assertEquals(List.of(), takeAll());
        index.add(event(QUEUE, "other", 2L));
        assertEquals(List.of(2L), takeAll());
    }

    @Test
    void looksAgainByItselfAfterAWhile() {
        reachTheLimit("queue", false);
        await().until(() -> takeAll().equals(List.of(2L)));
    }

    @Test
    void onePopPassesAllEmptyPartitionsBehindALimitInFewLooks() {
        reachTheLimit("queue", false);
        LongStream.range(3, 203).forEach(id -> index.add(event(QUEUE, null, id)));
        index.release(QUEUE, List.of(1L), true);
        Selection selection = index.select();
        Set<Long> seen = new HashSet<>();
        int looks = 0;
        for (List<Long> next = selection.next(32); !next.isEmpty(); next = selection.next(32)) {
            looks++;
            seen.addAll(next);
            index.learn(Delivery.nothing(decide(request(1, 1), next.stream()
                .map(id -> new Partition(id, 0, 0).limited(new Limits(1, 0, 1, "queue", false))).toArray(Partition[]::new))), false);
        }
        assertEquals(201, seen.size());
        assertTrue(looks < 16, looks + " looks");
    }

    @Test
    void aLimitThatNoPopConfirmsHoldsNothingBack() {
        reachTheLimit("queue", false);
        LongStream.range(3, 203).forEach(id -> index.add(event(QUEUE, null, id)));
        await().until(() -> takeAll().size() == 200);
    }

    @Test
    void aPartitionIsLookedAtWhenAnotherMessageHasBecomeItsNext() {
        reachTheLimit("/customer", false);
        index.add(QUEUE, page(new Found(2, NOW_READY, null, false, false, 0)));
        assertEquals(List.of(), takeAll());
        index.add(QUEUE, page(new Found(2, NOW_READY, null, false, false, 1)));
        assertEquals(List.of(2L), takeAll());
    }

    @Test
    void aStepThatSettlesMessagesMayTakeOthers() {
        reachTheLimit("queue", false);
        assertEquals(List.of(2L), index.take(request(5, 5), List.of(1L)));
    }

    @Test
    void aPopTakesOnlyThePartitionsWhoseKnownBacklogsFillIt() {
        ready(1, 2, 3, 4);
        assertEquals(List.of(1L, 2L, 3L, 4L), index.select().first(request(10, 10)), "nothing is known yet");
        index.learn(delivery(request(10, 10), new Partition(1, 0, 13), new Partition(2, 0, 4), new Partition(3, 0, 50),
            new Partition(4, 0, 50)), true);

        assertEquals(List.of(2L, 3L), index.select().first(request(10, 10)));
        assertEquals(List.of(4L, 1L), index.take(request(53, 10), List.of()));
        assertTrue(index.fill(List.of(4L, 1L), request(53, 10)));
        assertFalse(index.fill(List.of(4L, 1L), request(54, 10)));
    }

    @Test
    void holdsNothingBackOnceTheLimitIsGone() {
        reachTheLimit("queue", false);
        index.add(event(QUEUE, null, 3L));
        ClaimDecision decision = decide(request(1, 1), new Partition(4, 0, 1));
        index.learn(new Delivery(List.of(), decision.claims(), decision, null, ""), false);
        assertEquals(Set.of(2L, 3L), Set.copyOf(takeAll()));
    }

    @Test
    void aPauseCoversWhatALimitHoldsBack() {
        Set<Long> paused = new HashSet<>();
        index = listed(new ReadinessIndex(TENANT, PopTarget.queue("q"), G, (queueId, partitionId, group) -> paused.contains(partitionId)),
            new Queue(QUEUE, ID, "q", 0, true, NOW, false, false));
        reachTheLimit("queue", false);
        paused.add(2L);
        index.reconsider();
        index.add(event(QUEUE, null, 3L));
        index.release(QUEUE, List.of(1L), true);
        assertEquals(List.of(3L), takeAll());
    }

    // -- turns -----------------------------------------------------------------------------------------------

    @Test
    void takesThePartitionThatWasServedLongestAgo() {
        serve(3);
        serve(1);
        serve(2);
        ready(1, 2, 3);
        assertEquals(List.of(3L, 1L), index.take(2));
        assertEquals(List.of(2L), index.take(2));
        assertEquals(List.of(), index.take(2));
    }

    @Test
    void takesAPartitionThatWasNeverServedBeforeAllOthers() {
        serve(1);
        ready(1, 2);
        assertEquals(List.of(2L, 1L), takeAll());
    }

    @Test
    void takesANewPartitionAfterThoseThatWereServedBeforeItAppeared() {
        serve(1);
        index.refill().begin();
        index.refill().next(1).forEach(section -> index.refill().read(section, page()));
        index.refill().end(0, null);
        ready(2, 1);
        index.add(QUEUE, page(new Found(3, NOW_READY, null, false, false, 0)));
        assertEquals(List.of(3L, 1L, 2L), takeAll(), "no event has reported partition 3, so it may have waited for long");
    }

    @Test
    void ordersWhatARefillFindsByItsLastDelivery() {
        index.add(QUEUE, page(new Found(1, NOW_READY, Duration.ofSeconds(1), false, false, 0),
            new Found(2, NOW_READY, Duration.ofSeconds(9), false, false, 0), new Found(3, NOW_READY, null, false, false, 0)));
        assertEquals(List.of(3L, 2L, 1L), takeAll());
    }

    @Test
    void listsAPartitionOnce() {
        ready(1, 3, 1, 1);
        assertEquals(List.of(1L, 3L), takeAll());
        ready(3);
        assertEquals(List.of(3L), takeAll());
    }

    @Test
    void keepsTheTurnOfAPartitionThatAPopDidNotNeed() {
        ready(1, 2, 3, 4);
        index.take(3);
        index.learn(delivery(leasing(request(1, 1), 3600), new Partition(1, 0, 1), new Partition(2, 0, 1), new Partition(3, 0, 1)), false);
        assertEquals(List.of(2L, 3L, 4L), takeAll());
    }

    @Test
    void takesQueuesOfHigherPriorityFirstAndTurnsAmongEquals() {
        index = listed(new ReadinessIndex(TENANT, PopTarget.discovery("ns", ""), G, NOTHING_PAUSED), new Queue(1, ID, "a", 0, true, NOW, false, false),
            new Queue(2, ID, "b", 5, true, NOW, false, false), new Queue(3, ID, "c", 5, true, NOW, false, false));
        serve(20);
        index.add(event(1, null, 10L));
        index.add(event(2, null, 20L));
        index.add(event(3, null, 30L));
        assertEquals(List.of(30L, 20L, 10L), takeAll());
    }

    // -- time ------------------------------------------------------------------------------------------------

    @Test
    void makesAPartitionReadyWhenItsTimeHasCome() {
        index.addLater(1, LONG);
        index.addLater(3, Duration.ofSeconds(-1));
        assertEquals(List.of(3L), takeAll());
        index.addLater(2, SOON);
        await().until(() -> takeAll().equals(List.of(2L)));
        assertEquals(List.of(), takeAll());
    }

    @Test
    void keepsTheOrderOfTimesBesideADelayOfCenturies() {
        index.addLater(1, Duration.ofMillis(9_007_199_254_740L));
        index.addLater(2, SOON);
        await().until(() -> takeAll().equals(List.of(2L)));
    }

    // -- what pops learn -------------------------------------------------------------------------------------

    @Test
    void waitsForTheEndOfALease() {
        index.learn(delivery(leasing(request(1, 1), 3600), new Partition(2, 0, 9)), false);
        index.learn(delivery(leasing(request(1, 1), 1), new Partition(1, 0, 9)), false);
        await().atMost(Duration.ofSeconds(10)).until(() -> takeAll().equals(List.of(1L)));
    }

    @Test
    void goesOnWithASettledPartitionWhileItHasMore() {
        index.learn(delivery(autoAcking(request(4, 2)), new Partition(1, 0, 3), new Partition(2, 0, 3)), true);
        assertEquals(List.of(2L), takeAll());
        index.learn(delivery(autoAcking(request(4, 1)), new Partition(2, 1, 3)), true);
        assertEquals(List.of(), takeAll());
    }

    @Test
    void keepsAnEventThatArrivesBetweenTakingAndLearning() {
        ready(1);
        index.take(1);
        index.add(event(QUEUE, null, 1L));
        index.learn(delivery(request(9, 1), new Partition(1, 3, 3)), false);
        assertEquals(List.of(1L), takeAll());
        index.add(event(QUEUE, null, 1L));
        index.learn(delivery(leasing(request(9, 1), 3600), new Partition(1, 0, 3)), false);
        assertEquals(List.of(1L), takeAll());
    }

    @Test
    void registersTheGroupAgainIfAClaimFindsItUnregistered() {
        assertFalse(index.refill().mustList(true));
        index.learn(delivery(request(1, 1), new Partition(1, 0, 1).unregistered()), false);
        assertTrue(index.refill().isNeeded(false));
        assertTrue(index.refill().mustList(true));
        assertEquals(List.of(1L), takeAll());
    }

    // -- refills ---------------------------------------------------------------------------------------------

    @Test
    void keepsWhatWasLearntWhileARefillRan() {
        ready(1);
        index.addLater(2, SOON);
        index.addLater(3, LONG);
        index.add(QUEUE, page(new Found(1, LONG, null, false, false, 0), new Found(2, LONG, null, false, false, 0),
            new Found(3, SOON, null, false, false, 0)));
        assertEquals(List.of(1L), index.take(1));
        await().until(() -> index.ready() == 2);
        assertEquals(List.of(2L, 3L), takeAll());
    }

    @Test
    void findsByARefillWhatNoEventHasReported() {
        ready(1);
        index.add(QUEUE, page(new Found(2, NOW_READY, null, false, false, 0)));
        assertEquals(List.of(1L, 2L), takeAll());
    }

    @Test
    void dropsWhatWasServedLastIfThereIsTooMuch() {
        index = listed(new ReadinessIndex(TENANT, PopTarget.queue("q"), G, NOTHING_PAUSED, 8), new Queue(QUEUE, ID, "q", 0, true, NOW, false, false));
        for (int pass = 0; pass < 2; pass++) {
            index.refill().begin();
            index.refill().next(1).forEach(section -> index.refill().read(section, page()));
            index.refill().end(LONG.toNanos(), null);
        }
        assertFalse(index.refill().isNeeded(true));
        for (long id = 1; id <= 20; id++) {
            index.add(QUEUE, page(new Found(id, NOW_READY, Duration.ofSeconds(id), false, false, 0)));
        }
        List<Long> taken = takeAll();
        assertTrue(taken.size() <= 8 && taken.get(0) == 20, () -> "taken: " + taken);
        assertTrue(index.refill().isNeeded(true), "the next refill brings the rest");
    }

    @Test
    void dropsWhatIsReadyLaterBeforeWhatIsReadyNow() {
        index = listed(new ReadinessIndex(TENANT, PopTarget.queue("q"), G, NOTHING_PAUSED, 8), new Queue(QUEUE, ID, "q", 0, true, NOW, false, false));
        ready(100, 101);
        LongStream.range(0, 40).forEach(id -> index.addLater(id, LONG));
        ready(102, 103);
        assertEquals(List.of(100L, 101L, 102L, 103L), takeAll().stream().sorted().toList());
    }

    // -- events ----------------------------------------------------------------------------------------------

    @Test
    void ignoresWhatAnotherGroupReleases() {
        assertFalse(index.add(event(QUEUE, "other", 1L)));
        assertFalse(index.add(new RemotePartitionsReady(QUEUE, "other".hashCode(), List.of(1L))));
        assertEquals(List.of(), takeAll());
        assertTrue(index.add(event(QUEUE, G, 1L)));
        assertTrue(index.add(new RemotePartitionsReady(QUEUE, G.hashCode(), List.of(2L))));
        assertEquals(List.of(1L, 2L), takeAll());
    }

    @Test
    void readsAQueueAgainThatWasCreatedAgain() {
        assertFalse(index.refill().mustList(true));
        assertTrue(index.add(event(QUEUE + 1, null, 77L)));
        assertTrue(index.refill().isNeeded(false) && index.refill().mustList(true));
        assertEquals(List.of(77L), takeAll());
    }

    @Test
    void ignoresQueuesOfOtherNodesThatItDoesNotKnow() {
        assertFalse(index.add(new RemotePartitionsReady(QUEUE + 1, null, List.of(6L))));
        assertEquals(List.of(), takeAll());
    }

    @Test
    void listsTheQueuesOfADiscoveryAgainOnceForEachUnknownQueue() {
        index = index(PopTarget.discovery("ns", ""));
        assertFalse(index.add(event(QUEUE + 1, null, 6L)));
        assertTrue(index.refill().isNeeded(false));
        listed(index, new Queue(QUEUE, ID, "q", 0, true, NOW, false, false));
        index.add(event(QUEUE + 1, null, 7L));
        assertFalse(index.refill().isNeeded(false), "the queue is of another namespace");
        assertEquals(List.of(), takeAll());
    }

    @Test
    void followsOnePartitionIfItIsPinned() {
        index = index(PopTarget.partition("q", "p"));
        index.add(event(QUEUE, null, 4L));
        assertEquals(List.of(4L), takeAll(), "the partition is not known yet");
        index.add(QUEUE, page(new Found(5, NOW_READY, null, false, false, 0)));
        index.add(event(QUEUE, null, 4L, 5L, 6L));
        assertEquals(List.of(5L), takeAll());
        index.add(event(QUEUE + 1, null, 9L));
        assertEquals(List.of(9L), takeAll(), "the queue was created again");
    }

    // -- selections ------------------------------------------------------------------------------------------

    @Test
    void endsASelectionThoughPartitionsGoOnBecomingReady() {
        ready(0, 1, 2);
        Selection selection = index.select();
        for (long id = 0; id < 3; id++) {
            assertEquals(List.of(id), selection.next(1));
            serve(id);
            ready(id, 100 + id);
        }
        assertEquals(List.of(), selection.next(1));
    }

    @Test
    void anEmptyPopGivesUpOnAnAttemptThatDoesNotEnd() {
        ready(0, 1);
        index.select().next(2);
        assertFalse(index.mayHaveMore());
        index.add(1);
        assertTrue(index.mayHaveMore());
    }

    // -- workers ---------------------------------------------------------------------------------------------

    private void hold(long partitionId) {
        ready(partitionId);
        assertEquals(Optional.of(partitionId), index.hold());
        assertEquals(Optional.empty(), index.hold());
    }

    @Test
    void keepsAnEventOfAHeldPartitionForItsRelease() {
        hold(1);
        ready(1);
        assertEquals(List.of(), takeAll());
        index.release(1, null);
        assertEquals(List.of(1L), takeAll());
    }

    @Test
    void looksAtAReleasedPartitionAgainWhenItsWorkerSaysSo() {
        hold(1);
        index.release(1, null);
        assertEquals(List.of(), takeAll());
        hold(1);
        index.release(1, Duration.ZERO);
        assertEquals(List.of(1L), takeAll());
        hold(1);
        index.release(1, SOON);
        await().until(() -> takeAll().equals(List.of(1L)));
    }

    @Test
    void isNotIdleWhileAPartitionIsHeldOrAPopWaits() {
        assertTrue(index.isIdle(0));
        assertFalse(index.isIdle(LONG.toNanos()));
        hold(1);
        assertFalse(index.isIdle(0));
        index.release(1, null);
        WaitingPop pop = waitingPop();
        index.await(pop);
        assertFalse(index.isIdle(0));
        index.leave(pop);
        assertTrue(index.isIdle(0));
    }

    // -- waiting pops ----------------------------------------------------------------------------------------

    private static WaitingPop waitingPop() {
        return WaitingPop.ofClient(Caller.ANONYMOUS, PopTarget.queue("q"), request(1, 1), delivery -> { }, why -> { });
    }

    @Test
    void wakesAsManyPopsAsPartitionsAreReady() {
        List<WaitingPop> pops = List.of(waitingPop(), waitingPop(), waitingPop());
        pops.forEach(index::await);
        assertEquals(List.of(), index.wake());
        ready(1, 2);
        assertEquals(pops.subList(0, 2), index.wake());
        assertEquals(List.of(), index.wake(), "the first two are about to take the partitions");
        index.arrive();
        index.arrive();
        takeAll();
        assertEquals(List.of(), index.wake());
        ready(3);
        assertEquals(pops.subList(2, 3), index.wake());
    }

    @Test
    void wakesAllPopsOnceIfTheQueueIsANewOne() {
        List<WaitingPop> pops = List.of(waitingPop(), waitingPop());
        pops.forEach(index::await);
        listed(index, new Queue(QUEUE, ID, "q", 0, true, NOW, false, false));
        assertEquals(List.of(), index.wake());

        listed(index, new Queue(QUEUE + 1, UUID.randomUUID(), "q", 0, true, NOW, false, false));
        assertEquals(pops, index.wake());

        pops.forEach(_ -> index.arrive());
        pops.forEach(index::await);
        assertEquals(List.of(), index.wake());
    }

    @Test
    void wakesTheNextPopIfTheFirstDidNotTakeThePartition() {
        WaitingPop second = waitingPop();
        index.await(waitingPop());
        index.await(second);
        ready(1);
        index.wake();
        index.arrive();
        assertEquals(List.of(second), index.wake());
    }

    @Test
    void wakesAPopForWhatHasBecomeDue() {
        index.await(waitingPop());
        index.addLater(1, SOON);
        await().until(() -> index.wake().size() == 1);
    }
}
