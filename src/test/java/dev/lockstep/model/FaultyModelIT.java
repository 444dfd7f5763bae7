package dev.lockstep.model;

/** The short run with slow and lost commits. */
class FaultyModelIT extends FaultyHistories {
    FaultyModelIT() {
        super(3, 30, 1);
    }
}
