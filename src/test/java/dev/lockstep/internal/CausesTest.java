package dev.lockstep.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class CausesTest {
    private final Exception inner = new Exception("inner");
    private final Exception outer = new Exception("outer", inner);

    @Test
    void goesFromTheOutermostToTheInnermost() {
        assertEquals(List.of(outer, inner), Causes.of(outer).toList());
        assertEquals(List.of(), Causes.of(null).toList());
    }

    @Test
    void endsIfTheCausesFormACircle() {
        inner.initCause(outer);
        assertEquals(50, Causes.of(outer).limit(51).count());
    }
}
