package dev.lockstep.ready;

import static dev.lockstep.claim.DeliverySamples.G;
import static dev.lockstep.claim.DeliverySamples.NOW;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.claim.PopTarget;
import dev.lockstep.ready.ReadinessRepository.Effort;
import dev.lockstep.ready.ReadinessRepository.Found;
import dev.lockstep.ready.ReadinessRepository.Page;
import dev.lockstep.ready.ReadinessRepository.Queue;
import dev.lockstep.ready.ReadinessRepository.Section;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RefillTest {
    private static final UUID ID = UUID.randomUUID();
    private static final Queue A = new Queue(1, ID, "a", 3, true, NOW, false, false);
    private static final Queue B = new Queue(2, ID, "b", 0, true, NOW, false, false);
    private static final long SECOND = Duration.ofSeconds(1).toNanos();
    private static final long HOUR = Duration.ofHours(1).toNanos();

    private long now = HOUR;
    private Refill refill = new Refill(PopTarget.queue("a"), G, () -> now);

    private void list(Queue... queues) {
        refill.list(List.of(queues), refill.changes());
    }

    private static Page page(String lastName, boolean isLast) {
        return new Page(true, NOW, lastName, isLast, List.of(), Effort.NONE);
    }

    /** Reads everything. @param nanos how long that takes */
    private void pass(long nanos) {
        assertNull(refill.begin());
        refill.next(64).forEach(section -> refill.read(section, page("z", true)));
        refill.end(nanos, null);
    }

    private List<Long> nextQueues() {
        return refill.next(64).stream().map(Section::queueId).toList();
    }

    @Test
    void listsTheQueuesFirst() {
        assertTrue(refill.isNeeded(false) && refill.mustList(true));
        list(A);
        assertFalse(refill.isNeeded(false) || refill.mustList(true));
        assertEquals(3L, refill.priority(1));
        assertNull(refill.priority(2));
    }

    @Test
    void readsAQueuePageByPage() {
        list(A);
        Section first = refill.next(64).get(0);
        assertEquals(new Section(1, G, "", Integer.MAX_VALUE), first);
        refill.read(first, page("m", false));
        Section second = refill.next(64).get(0);
        assertEquals("m\u0001", second.from());
        assertTrue(refill.isNeeded(true), "a pop that finds nothing reads on");
        refill.read(second, page("z", true));
        assertEquals("", refill.next(64).get(0).from(), "the next pass");
    }

    @Test
    void pausesAfterAPassForTwentyTimesItsDuration() {
        list(A);
        pass(HOUR);
        pass(HOUR);
        assertFalse(refill.isNeeded(true) || refill.isDue(true));
        refill.repeat();
        assertTrue(refill.isNeeded(true));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a small queue, 10, 1, 5, 100",
        "much to read, 100000, 700, 1000, 20000",
        "very much to read, 1000000, 9000, 10000, 200000",
        "a small queue and slow commits, 10, 1, 2500, 1000",
        "a small queue and slow statements, 10, 2400, 2500, 1000",
        "a larger queue and slow commits, 5000, 30, 5000, 1200",
        "a larger queue and slow statements, 500, 2400, 2500, 2000"})
    void pausesLongOnlyIfItHasMuchToRead(String situation, long partitions, long readingMillis, long passMillis, long pauseMillis) {
        list(A);
        for (int passes = 0; passes < 3; passes++) {
            assertNull(refill.begin());
            List<Found> found = Collections.nCopies((int) partitions / 2, new Found(1, Duration.ofHours(1), null, false, false, 0));
            Effort half = new Effort(partitions / 2, Duration.ofMillis(readingMillis).toNanos() / 2);
            refill.read(refill.next(1).get(0), new Page(true, NOW, "m", false, found, half));
            refill.read(refill.next(1).get(0), new Page(true, NOW, "z", true, found, half));
            refill.end(Duration.ofMillis(passMillis).toNanos(), null);
        }
        now += Duration.ofMillis(pauseMillis).toNanos() - 1;
        assertFalse(refill.isNeeded(true), situation);
        now++;
        assertTrue(refill.isNeeded(true), situation);
    }

    private void readFinished(long partitions, boolean isLast) {
        assertNull(refill.begin());
        refill.read(refill.next(1).get(0), new Page(true, NOW, "m", isLast, List.of(), new Effort(partitions, SECOND)));
        refill.end(SECOND, null);
        now += HOUR;
    }

    @ParameterizedTest
    @CsvSource({"4096, true", "4097, false"})
    void leavesManyFinishedPartitionsToPatrols(long finished, boolean popsRead) {
        list(A);
        readFinished(finished, true);
        assertEquals(popsRead, refill.isNeeded(true));
        assertTrue(refill.isDue(false));
        readFinished(1, false);
        assertEquals(popsRead, refill.isNeeded(true));
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void popsReadAWholePassIfTheIndexLacksSomethingDuringAPatrol(boolean isRegisteredAgain) {
        list(A);
        readFinished(5000, true);
        readFinished(5000, false);
        if (isRegisteredAgain) {
            refill.forgetRegistration();
            list(A);
        } else {
            refill.repeat();
        }
        for (boolean isLast : List.of(true, false, true)) {
            assertTrue(refill.isNeeded(true));
            readFinished(5000, isLast);
        }
        assertFalse(refill.isNeeded(true));
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void noMessageWaitsForAPatrolIfEventsMayBeMissing(boolean isOver) {
        list(A);
        readFinished(5000, true);
        refill.distrustEvents(isOver);
        assertTrue(refill.isNeeded(true));
        readFinished(5000, true);
        assertFalse(refill.isNeeded(true));
    }

    @ParameterizedTest
    @CsvSource({"20, 800", "25000, 5000"})
    void patrolsPauseFortyTimesAsLongAsTheyReadUnlessTheDatabaseIsSlow(long stepMillis, long pauseMillis) {
        PatrolPace pace = new PatrolPace();
        pace.noteStep(now - Duration.ofMillis(stepMillis).toNanos(), now);
        now += Duration.ofMillis(pauseMillis).toNanos();
        assertEquals(List.of(false, true), List.of(pace.isDue(now - 1), pace.isDue(now)));
    }

    @Test
    void pausesNoLongerForASingleSlowPass() {
        list(A);
        pass(0);
        pass(HOUR);
        now += SECOND / 100;
        assertTrue(refill.isNeeded(true));
    }

    @Test
    void beginsAPassWithinASecondThoughNoPopNeedsIt() {
        list(A);
        pass(0);
        now += SECOND / 2;
        assertFalse(refill.isDue(true));
        now += SECOND / 2;
        assertTrue(refill.isDue(false));
    }

    @Test
    void findsOutThatTheGroupIsNotRegistered() {
        list(A);
        refill.read(refill.next(1).get(0), new Page(false, NOW, "z", true, List.of(), Effort.NONE));
        assertTrue(refill.isNeeded(false) && refill.mustList(true));
        assertFalse(refill.mustList(false), "a refill without a pop registers nothing");
    }

    @Test
    void findsOutThatTheQueueIsGone() {
        list(A);
        refill.read(refill.next(1).get(0), null);
        assertTrue(refill.isNeeded(false) && refill.mustList(true));
        assertNull(refill.priority(1));
    }

    @Test
    void remembersUntilWhenTheGroupWasRegistered() {
        assertNull(refill.registeredUntil());
        refill.forgetQueues(NOW);
        assertNull(refill.registeredUntil(), "it never was");
        list(A);
        assertEquals(NOW, refill.registeredUntil());
        Instant deletedAt = NOW.plusSeconds(5);
        refill.forgetQueues(deletedAt);
        assertEquals(deletedAt, refill.registeredUntil());
    }

    @Test
    void listsAgainWhatChangedWhileItWasListed() {
        int changes = refill.changes();
        refill.forgetQueues(null);
        refill.list(List.of(A), changes);
        assertTrue(refill.isNeeded(false) && refill.mustList(true));
    }

    @Test
    void listsTheQueuesOfADiscoveryForEachPass() {
        refill = new Refill(PopTarget.discovery("ns", ""), G, () -> now);
        list(A);
        pass(0);
        assertTrue(refill.mustList(false));
        list(A, B);
        assertEquals(List.of(1L, 2L), nextQueues());
    }

    @Test
    void readsANewQueueOfADiscoveryInThePassThatIsUnderWay() {
        refill = new Refill(PopTarget.discovery("ns", ""), G, () -> now);
        list(A);
        refill.noteUnknownQueue(2);
        assertTrue(refill.isNeeded(false));
        list(A, B);
        assertEquals(List.of(1L, 2L), nextQueues());
        refill.noteUnknownQueue(3);
        list(A, B);
        refill.noteUnknownQueue(3);
        assertFalse(refill.isNeeded(false), "queue 3 is of another namespace");
    }

    @Test
    void readsOnePartitionIfItIsPinned() {
        refill = new Refill(PopTarget.partition("a", "p"), G, () -> now);
        list(A);
        Section section = refill.next(64).get(0);
        assertEquals(new Section(1, G, "p", 1), section);
        refill.read(section, new Page(false, NOW, "q", false, List.of(), Effort.NONE));
        assertFalse(refill.isNeeded(false), "such pops register no group");
    }

    @Test
    void letsOneThreadTakeAStepAndTellsTheOthers() {
        assertNull(refill.begin());
        CompletableFuture<Void> running = refill.begin();
        assertNotNull(running);
        assertFalse(running.isDone() || refill.isDue(true));
        refill.end(0, new IllegalStateException("no database"));
        assertThrows(CompletionException.class, running::join);
        assertNull(refill.begin());
    }
}
