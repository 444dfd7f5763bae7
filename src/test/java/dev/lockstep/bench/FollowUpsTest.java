package dev.lockstep.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.step.Json;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class FollowUpsTest {
    private static FollowUps ofThreeMessages(int... numbers) {
        FollowUps followUps = new FollowUps(3);
        IntStream.of(numbers).mapToObj(StepLoad::payload).forEach(followUps::add);
        return followUps;
    }

    private static void assertFinds(String faults, FollowUps followUps) {
        String failure = assertThrows(AssertionError.class, followUps::assertEachOnce).toString();
        assertTrue(failure.contains(faults), failure);
    }

    @Test
    void acceptsOneForEachMessageInAnyOrder() {
        ofThreeMessages(2, 0, 1).assertEachOnce();
    }

    @Test
    void aRepeatedOneDoesNotMakeUpForAMissingOne() {
        assertFinds("1 missing, 1 repeated, 0 foreign", ofThreeMessages(0, 1, 1));
    }

    @Test
    void findsOnesThatCopyNoMessage() {
        FollowUps followUps = ofThreeMessages(0, 1, 3);
        followUps.add("2 cut short");

        assertFinds("1 missing, 0 repeated, 2 foreign", followUps);
    }

    @Test
    void aPayloadHas256BytesWhateverItsNumber() {
        assertEquals(256, Json.ofPayload(StepLoad.payload(0)).text().length());
        assertEquals(256, Json.ofPayload(StepLoad.payload(Integer.MAX_VALUE)).text().length());
    }
}
