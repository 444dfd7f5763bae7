package dev.lockstep.progress;

/** The short run, with one seed for each kind of consumer. */
class ProgressIT extends ProgressRuns {
    ProgressIT() {
        super(Group.Kind.values().length);
    }
}
