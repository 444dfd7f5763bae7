package dev.lockstep.model;

import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The long run with slow and lost commits. */
@Tag("release")
class FaultyModelBeforeRelease extends FaultyHistories {
    FaultyModelBeforeRelease() {
        super(10, 40, 1);
    }

    @Order(3)
    @Test
    void aNodeStopsDuringACommit() {
        stopAndRestartNode();
    }
}
