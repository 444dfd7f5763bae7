package dev.lockstep.bench;

/** A measurement. */
interface Scenario {
    /** What a scenario is measured on. */
    enum Needs {
        /** The packaged server, just started. Such scenarios come first. */
        UNUSED_SERVER,
        /** The server that all other scenarios share. It has the handlers of jobs. */
        SERVER,
        /** That server, and a broker of Kafka, which stops before the next scenario that does not need it. */
        SERVER_AND_KAFKA,
        /** That server with the queue that scenarios read, and the schema of the limit. */
        FILLED_SERVER
    }

    default Needs needs() {
        return Needs.SERVER;
    }

    /** The name, as in {@code -Dbench.scenarios}. */
    String name();

    /** Runs the measurement. */
    Result measure(Bench bench) throws Exception;

    /** Runs it with another build as the other side, if the scenario can. */
    default Result measureBeside(Bench own, Bench baseline) throws Exception {
        return measure(own);
    }
}
