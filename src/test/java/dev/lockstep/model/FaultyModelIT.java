package dev.lockstep.model;

/** The short run with slow and lost commits. */
class FaultyModelIT extends FaultyHistories {
    FaultyModelIT() {
        super(2, 30, 1);
    }
}
