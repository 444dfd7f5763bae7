package dev.lockstep.progress;

import org.junit.jupiter.api.Tag;

/** The short run, with one seed for each kind of consumer. */
@Tag("release")
class ProgressIT extends ProgressRuns {
    ProgressIT() {
        super(Group.Kind.values().length);
    }
}
