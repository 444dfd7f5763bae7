package dev.lockstep.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.history.TraceBodies.TraceRequest;
import java.util.List;
import org.junit.jupiter.api.Test;

class TraceRequestTest {
    private static TraceRequest trace(String transactionId, List<String> names) {
        return new TraceRequest(transactionId, null, null, names, null, null);
    }

    @Test
    void hasDefaultsAndKeepsEachNameOnceInOrder() {
        assertEquals(new TraceRequest("t", null, null, List.of(), "event", null), trace("t", null));
        assertEquals(List.of("b", "a"), trace("t", List.of("b", "a", "b")).traceNames());
    }

    @Test
    void limitsTheBytesOfNames() {
        assertTrue(trace("t", List.of("x".repeat(411))).isStorable());
        assertFalse(trace("t", List.of("x".repeat(412))).isStorable());
        assertFalse(trace("t", List.of("é".repeat(206))).isStorable());
    }
}
