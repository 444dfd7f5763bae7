package dev.lockstep.client.internal;

import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/** One transaction's place in the line for a connection, where the consumers of an application share a pool that is too small for all. */
@NullMarked
public interface PoolTurn extends AutoCloseable {
    /** For a consumer that has connections of its own. */
    PoolTurn RESERVED = new PoolTurn() {
        @Override
        public boolean hasBegun() {
            return true;
        }

        @Override
        public boolean await(BooleanSupplier goesOn) {
            return true;
        }

        @Override
        public void close() {
        }
    };

    /** A {@code Transactor} implements this to make its consumer take turns. */
    @FunctionalInterface
    interface Source {
        /** Joins the line, and does not wait. */
        PoolTurn ask();
    }

    boolean hasBegun();

    /** Waits for the turn as long as the consumer goes on, even after an interrupt. Returns whether the transaction may begin. */
    boolean await(BooleanSupplier goesOn);

    /** Leaves the line, or ends the turn once its connection is back in the pool. Any thread may call this, and more than once. */
    @Override
    void close();
}
