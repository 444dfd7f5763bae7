package dev.lockstep.bench;

import java.io.IOException;
import java.sql.SQLException;

/** Repeats one operation on one connection. For one thread at a time. */
@FunctionalInterface
interface Worker extends AutoCloseable {

    /**
     * Runs one operation and waits for its end.
     *
     * @return how many items it moved; 0 if there was nothing to do, which does not count
     */
    int run() throws Exception;

    @Override
    default void close() throws IOException, SQLException {
        // most workers leave their connection open until the process ends
    }
}
