package dev.lockstep.hold;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class HearingTest {
    private final Hearing hearing = new Hearing();
    private final long start = System.nanoTime();

    private long at(int second) {
        return start + Duration.ofSeconds(second).toNanos();
    }

    /** Those of the contacts with the database after which the node may judge. */
    private List<Integer> judgesAt(int... seconds) {
        return IntStream.of(seconds).filter(second -> hearing.noteContact(at(second))).boxed().toList();
    }

    @Test
    void aNodeThatHasStartedFirstListensForAWholeSilence() {
        assertEquals(List.of(10, 12), judgesAt(0, 2, 4, 6, 8, 10, 12));
    }

    @Test
    void aBusyNodeGoesOnJudging() {
        assertEquals(List.of(13, 18, 23), judgesAt(4, 8, 13, 18, 23));
    }

    @Test
    void afterAnOutageOrAPauseEverybodyGetsAWholeSilenceAgain() {
        assertEquals(List.of(12, 30), judgesAt(4, 8, 12, 18, 22, 26, 30));
    }

    @Test
    void soDoTheyAfterAHeartbeatThatWasNotRecorded() {
        assertEquals(List.of(12), judgesAt(4, 8, 12));
        hearing.noteLostHeartbeat(at(13));
        assertEquals(List.of(24), judgesAt(14, 18, 22, 24));
    }
}
