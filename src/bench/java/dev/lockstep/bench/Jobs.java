package dev.lockstep.bench;

/** A system that works off jobs, 16 at once. Each job commits one row, one follow-up and its own ack. */
interface Jobs {
    int AT_ONCE = 16;
    String PAYLOAD = "x".repeat(100);

    /** The table that gets the rows. */
    String table();

    /** Adds jobs, while it is stopped. */
    void add(int jobs) throws Exception;

    void start() throws Exception;

    void stop() throws Exception;

    /** How many follow-ups were committed. */
    long followUps() throws Exception;

    /** Frees its threads and connections. */
    default void close() throws Exception {
    }
}
