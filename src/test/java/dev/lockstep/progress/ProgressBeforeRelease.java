package dev.lockstep.progress;

import org.junit.jupiter.api.Tag;

/** The long run. */
@Tag("release")
class ProgressBeforeRelease extends ProgressRuns {
    ProgressBeforeRelease() {
        super(200);
    }
}
