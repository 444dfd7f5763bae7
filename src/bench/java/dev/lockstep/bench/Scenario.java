package dev.lockstep.bench;

/** A measurement. */
interface Scenario {
    /** What a scenario is measured on. */
    enum Needs {
        /** The packaged server before its warm-up. Such scenarios come first. */
        UNUSED_SERVER,
        /** The packaged server, warm or not. */
        SERVER,
        /** The packaged server after its warm-up, with the queue that scenarios read and the schema of the limit. */
        WARM_SERVER,
        /** A server with the handlers of jobs. */
        JOB_SERVER
    }

    default Needs needs() {
        return Needs.WARM_SERVER;
    }

    /** The name, as in {@code -Dbench.scenarios}. */
    String name();

    /** Runs the measurement. */
    Result measure(Bench bench) throws Exception;
}
