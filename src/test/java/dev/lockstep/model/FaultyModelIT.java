package dev.lockstep.model;

import org.junit.jupiter.api.Tag;

/** The short run with slow and lost commits. */
@Tag("release")
class FaultyModelIT extends FaultyHistories {
    FaultyModelIT() {
        super(2, 30, 1);
    }
}
