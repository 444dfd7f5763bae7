package dev.lockstep.platform.rest;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;

class DispatchGateTest {
    private static final class KnownContext {
        volatile boolean delayAsyncDispatchAndComplete = true;
    }

    @Test
    void opensWhenThePreviousDispatchHasReturned() throws Exception {
        KnownContext context = new KnownContext();
        CompletableFuture<Boolean> open = DispatchGate.whenFlagIsDown(context, Assertions::fail);
        assertFalse(open.isDone());

        context.delayAsyncDispatchAndComplete = false;
        assertTrue(open.get(30, TimeUnit.SECONDS));
    }

    @Test
    void warnsIfTheFlagHasMoved() {
        List<String> warnings = new ArrayList<>();
        assertTrue(DispatchGate.whenFlagIsDown(new Object(), warnings::add).isDone());
        assertEquals(1, warnings.size());
        assertTrue(warnings.get(0).contains("Object.delayAsyncDispatchAndComplete"), warnings::toString);
    }
}
