package dev.lockstep.spring.internal.listener;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.spring.internal.listener.PoolDivision.Demand;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PoolDivisionTest {
    private static PoolDivision division(int size, int stated, int sharers, int callsOfEach) {
        List<Demand> demands = new ArrayList<>(Collections.nCopies(sharers, new Demand(callsOfEach, false)));
        if (stated > 0) {
            demands.add(new Demand(stated, true));
        }
        return new PoolDivision(size, demands);
    }

    @Test
    void listenersThatFitNeitherWaitNorKeepTurnsForOthers() {
        PoolDivision division = division(10, 2, 2, 3);

        assertFalse(division.needsTurns());
        assertEquals(List.of(6, 0), List.of(division.turns(), division.mostKept()));
        assertEquals(Optional.empty(), division.shortfall());
    }

    @Test
    void theOthersShareWhatStatedListenersAndTwoSpareConnectionsLeave() {
        assertTrue(division(10, 0, 9, 1).needsTurns());
        assertEquals(8, division(10, 0, 48, 1).turns());
        assertEquals(4, division(10, 4, 48, 1).turns());
        assertEquals(Optional.empty(), division(10, 4, 48, 1).shortfall());
    }

    @Test
    void theyNeedFourTurnsOrOneEach() {
        assertEquals(4, division(10, 5, 48, 1).turns());
        assertTrue(division(10, 5, 48, 1).shortfall().orElseThrow().startsWith("pool has 10 connections, but needs 11: 5 for"));
        assertEquals(Optional.empty(), division(10, 5, 3, 10).shortfall());
        assertEquals(3, division(10, 8, 3, 10).turns());
        assertTrue(division(10, 6, 3, 1).shortfall().isPresent());
    }

    @Test
    void statedListenersAloneNeedOnlyTheSpareConnections() {
        assertEquals(Optional.empty(), division(10, 8, 0, 1).shortfall());
        assertTrue(division(10, 9, 0, 1).shortfall().isPresent());
        assertEquals(Optional.empty(), division(1, 0, 0, 1).shortfall());
    }
}
