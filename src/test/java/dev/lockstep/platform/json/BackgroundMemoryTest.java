package dev.lockstep.platform.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.platform.json.BackgroundMemory.Share;
import dev.lockstep.platform.json.BackgroundMemory.Shortage;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** With a heap of 512 MB, in which jobs may hold messages of 16 MB. */
class BackgroundMemoryTest {
    private static final long MIB = 1024 * 1024;

    private final CallMemory calls = new CallMemory(256);
    private final Share share = new Share(calls, 1);

    private BackgroundMemory cover(long megabytes) {
        BackgroundMemory memory = new BackgroundMemory(share, false);
        memory.cover(megabytes * MIB);
        return memory;
    }

    private CompletableFuture<BackgroundMemory> coverInTurn(long megabytes) {
        BackgroundMemory memory = new BackgroundMemory(share, false);
        return CompletableFuture.supplyAsync(() -> memory.repeating(() -> {
            memory.cover(megabytes * MIB);
            return memory;
        }), task -> new Thread(task).start());
    }

    private void assertFree(int units) {
        assertFalse(calls.take(units + 1, 0));
        assertTrue(calls.take(units, 0));
        calls.give(units);
    }

    @Test
    void readsThatFitRunTogetherAndLeaveHalfToCalls() {
        cover(8);
        cover(8);

        assertThrows(Shortage.class, () -> cover(2));
        assertFree(128);
    }

    @Test
    void oneReadAlwaysFitsAndSmallOnesPassIt() {
        BackgroundMemory huge = cover(100);
        assertEquals(MIB, cover(1).covered());
        assertFree(64);

        huge.close();
        huge.close();
        assertFree(256);
    }

    @Test
    void smallerReadsDoNotPassOneThatWaits() throws Exception {
        BackgroundMemory first = cover(2);
        CompletableFuture<BackgroundMemory> large = coverInTurn(30);
        Awaitility.await().until(() -> share.waiting() == 1);
        assertThrows(Shortage.class, () -> cover(2));

        first.close();
        assertTrue(large.get(60, TimeUnit.SECONDS).covered() >= 30 * MIB);
    }

    @Test
    void aReadThatGrowsDoesNotWaitForItself() {
        BackgroundMemory memory = cover(10);
        memory.cover(30 * MIB);

        assertFree(64);
    }

    @Test
    void memoryThatIsNeverReleasedStopsNoJob() throws Exception {
        assertTrue(calls.take(200, 0));
        assertThrows(Shortage.class, () -> cover(10));

        BackgroundMemory owing = coverInTurn(10).get(60, TimeUnit.SECONDS);
        assertFalse(calls.take(1, 0));
        owing.close();
        assertFree(56);
    }

    @Test
    void aFilterWaitsInItsTransaction() throws Exception {
        BackgroundMemory first = cover(30);
        CompletableFuture<Void> second =
            CompletableFuture.runAsync(() -> new BackgroundMemory(share, true).cover(30 * MIB), task -> new Thread(task).start());
        Awaitility.await().until(() -> share.waiting() == 1);

        first.close();
        second.get(60, TimeUnit.SECONDS);
        assertFree(64);
    }
}
