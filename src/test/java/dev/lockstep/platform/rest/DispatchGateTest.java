package dev.lockstep.platform.rest;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;

class DispatchGateTest {
    private static final class KnownContext {
        volatile boolean delayAsyncDispatchAndComplete = true;
    }

    @Test
    void opensWhenThePreviousDispatchHasReturned() throws Exception {
        KnownContext context = new KnownContext();
        CompletableFuture<Boolean> open = DispatchGate.whenFlagIsDown(context);
        assertFalse(open.isDone());

        context.delayAsyncDispatchAndComplete = false;
        assertTrue(open.get(30, TimeUnit.SECONDS));
    }

    @Test
    void warnsOnceIfTheFlagHasMoved() {
        List<String> logged = new ArrayList<>();
        Logger log = Logger.getLogger(DispatchGate.class.getName());
        log.setFilter(line -> !logged.add(line.getLevel() + " " + line.getMessage()));
        try {
            assertTrue(DispatchGate.whenFlagIsDown(new Object()).isDone());
            assertTrue(DispatchGate.whenFlagIsDown(new Object()).isDone());
        } finally {
            log.setFilter(null);
        }
        assertEquals(1, logged.size());
        assertTrue(logged.get(0).matches("WARN.*Object.delayAsyncDispatchAndComplete.*"), logged::toString);
    }
}
