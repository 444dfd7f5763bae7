package dev.lockstep.progress;

/** The long run. */
class ProgressBeforeRelease extends ProgressRuns {
    ProgressBeforeRelease() {
        super(200);
    }
}
