package dev.lockstep.client.internal.sharing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.client.internal.sharing.StepPace.Others;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StepPaceTest {
    private static final long MILLI = 1_000_000;

    private final StepPace pace = new StepPace(() -> 32, () -> 0);

    private void note(int steps, long millis) {
        IntStream.range(0, steps).forEach(step -> pace.noteCall(millis * MILLI, false));
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "2, 1", "3, 2", "32, 16", "1000, 40"})
    void halfOfTheSlotsFillAStep(int slots, int acks) {
        assertFalse(new StepPace(() -> slots, () -> 0).isFull(acks - 1, 0));
        assertTrue(new StepPace(() -> slots, () -> 0).isFull(acks, 0));
    }

    @Test
    void soDoPayloadsThatOnePopCouldNotReplace() {
        assertFalse(pace.isFull(1, 499_999));
        assertTrue(pace.isFull(1, 500_000));
    }

    @Test
    void noSlotWaitsUnlessAStepIsUnderWay() {
        note(1, 5);
        note(50, 60);
        assertEquals(0, pace.waitOf(new Others(0, 0, 31), 0, 0, 0));
    }

    @Test
    void aDistantServerCostsOnlyTheMomentInWhichOthersJoin() {
        note(50, 25);
        assertEquals(0, pace.waitOf(new Others(3, 31, 0), 0, 0, 0));
        assertEquals(MILLI / 4, pace.waitOf(new Others(3, 30, 1), 0, 0, 0));
        assertEquals(2 * MILLI, pace.waitOf(new Others(1, 16, 15), 0, 0, 0));
        assertEquals(0, pace.waitOf(new Others(1, 16, 15), 0, 2 * MILLI, 2 * MILLI));
        assertEquals(0, pace.waitOf(new Others(1, 16, 10), 0, 4 * MILLI, 0));
    }

    @Test
    void aBusyServerGetsFewerCallsUnlessTheJobsAreWhatTakesTime() {
        note(1, 5);
        note(50, 45);
        assertEquals(38, pace.waitOf(new Others(3, 31, 0), 0, 0, 0) / MILLI);
        assertEquals(0, pace.waitOf(new Others(3, 31, 0), 40 * MILLI, 0, 0));
        assertEquals(2 * MILLI, pace.waitOf(new Others(3, 5, 26), 0, 0, 0));
        assertEquals(0, pace.waitOf(new Others(1, 31, 0), 0, 0, 0));
    }

    @ParameterizedTest
    @CsvSource({"16, 3, 0, true", "40, 3, 0, true", "41, 3, 0, false", "16, 3, 2, false", "16, 25, 0, false"})
    void allSlotsShareAStepIfJobsAreShortAndTheServerIsNear(int slots, long stepMillis, long jobMillis, boolean isWhole) {
        StepPace own = new StepPace(() -> slots, () -> 0);
        own.noteCall(stepMillis * MILLI, false);
        IntStream.range(0, 199).forEach(job -> own.noteJob(jobMillis * MILLI));
        own.noteJob(200 * MILLI);

        assertEquals(isWhole, own.prefersOneStepForAll());
    }

    @ParameterizedTest
    @CsvSource({"24, 0, true", "14, 0, false", "24, 3, false"})
    void theyAlsoShareItOnASlowServerWhereOneStepWaitsForAnother(long millisBesideAnother, long jobMillis, boolean isWhole) {
        note(1, 12);
        IntStream.range(0, 100).forEach(job -> pace.noteJob(jobMillis * MILLI));
        IntStream.range(0, 5).forEach(step -> pace.noteCall(millisBesideAnother * MILLI, true));

        assertEquals(isWhole, pace.prefersOneStepForAll());
    }

    @Test
    void halfStepsAreTriedAgainInCaseADistantServerWasOnlyBusy() {
        note(1, 25);
        IntStream.range(0, 50).forEach(step -> pace.noteCall(60_000 * MILLI, true));

        note(100, 25);
        assertTrue(pace.prefersOneStepForAll());
        note(300, 25);
        assertFalse(pace.prefersOneStepForAll());
    }

    @Test
    void aWholeStepWaitsOnlyForSlotsThatHaveJustGotAJob() {
        note(1, 3);

        assertEquals(2 * MILLI, pace.waitOfStepForAll(new Others(0, 0, 5), 2, 0, 0));
        assertEquals(0, pace.waitOfStepForAll(new Others(0, 0, 5), 2, 0, 2 * MILLI));
        assertEquals(0, pace.waitOfStepForAll(new Others(0, 0, 5), 0, 0, 0));
        assertEquals(0, pace.waitOfStepForAll(new Others(0, 0, 0), 2, 0, 0));
    }

    @Test
    void aWholeStepWaitsForTheOneUnderWayUnlessThatIsLate() {
        note(1, 3);

        assertEquals(6 * MILLI, pace.waitOfStepForAll(new Others(1, 8, 0), 0, 0, 0));
        assertEquals(0, pace.waitOfStepForAll(new Others(1, 8, 0), 0, 6 * MILLI, 0));
    }

    @Test
    void anotherStepStartsBesideThoseThatHang() {
        note(1, 5);
        note(50, 60_000);
        assertTrue(pace.waitOf(new Others(3, 31, 0), 0, 100 * MILLI, 100 * MILLI) <= 0);
    }
}
