package dev.lockstep.platform.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.platform.json.HandlerMemory.Answer;
import dev.lockstep.platform.json.HandlerMemory.Refused;
import dev.lockstep.platform.json.HandlerMemory.Reserved;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** With a heap of 512 MB, in which handlers may hold messages of 32 MB. */
class HandlerMemoryTest {
    private static final long MIB = 1024 * 1024;
    private static final Refused IN_LINE = new Refused(HandlerMemory.SOON);

    private final AtomicLong now = new AtomicLong();
    private final CallMemory calls = new CallMemory(256);
    private final HandlerMemory memory = new HandlerMemory(calls, now::get);

    private Answer ask(String handler, int megabytes) {
        return memory.reserve(handler, 1, megabytes * MIB);
    }

    private Reserved reserve(String handler, int megabytes) {
        return assertInstanceOf(Reserved.class, ask(handler, megabytes));
    }

    @Test
    void handlersLeaveHalfToCalls() {
        reserve("a", 20);
        reserve("b", 12);

        assertEquals(IN_LINE, ask("c", 1));
        assertTrue(calls.take(128, 0));
        assertFalse(calls.take(1, 0));
    }

    @Test
    void oneMessageAlwaysFits() {
        Reserved huge = reserve("a", 100);
        assertEquals(IN_LINE, ask("b", 1));

        memory.release(huge);
        reserve("b", 1);
    }

    @Test
    void aSecondReleaseFreesNothing() {
        Reserved first = reserve("a", 20);
        memory.release(first);
        reserve("a", 20);
        memory.release(first);

        assertEquals(IN_LINE, ask("b", 20));
        assertFalse(calls.take(256 - 80 + 1, 0));
    }

    @Test
    void aBusyHandlerDoesNotPassThoseThatWait() {
        Reserved busy = reserve("a", 20);
        assertEquals(IN_LINE, ask("b", 20));
        assertEquals(IN_LINE, ask("c", 20));
        memory.release(busy);

        assertEquals(IN_LINE, ask("a", 20));
        assertEquals(IN_LINE, ask("c", 20));
        memory.release(reserve("b", 20));
        assertEquals(IN_LINE, ask("a", 20));
        memory.release(reserve("c", 20));
        reserve("a", 20);
    }

    @Test
    void smallerMessagesPassOnlyWithWhatTheFirstInLineLeaves() {
        Reserved earlier = reserve("a", 20);
        assertEquals(IN_LINE, ask("b", 20));
        reserve("c", 12);
        memory.release(earlier);

        assertEquals(IN_LINE, ask("c", 1));
        reserve("b", 20);
    }

    @Test
    void aHandlerThatNoLongerAsksLeavesTheLine() {
        Reserved earlier = reserve("a", 20);
        assertEquals(IN_LINE, ask("b", 20));
        memory.release(earlier);

        now.addAndGet(HandlerMemory.LATER.toNanos() + 1);
        reserve("a", 20);
    }

    @Test
    void aHandlerAsksOftenForOnlyOnePartition() {
        reserve("a", 20);
        assertEquals(IN_LINE, ask("b", 20));

        assertEquals(new Refused(HandlerMemory.LATER), memory.reserve("b", 2, 20 * MIB));
        assertEquals(IN_LINE, ask("b", 20));
    }

    @Test
    void memoryThatCallsHaveIsNotReserved() {
        reserve("a", 1);
        assertTrue(calls.take(252, 0));
        assertInstanceOf(Refused.class, ask("b", 31));

        calls.give(252);
        reserve("b", 31);
    }
}
