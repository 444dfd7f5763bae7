package dev.lockstep.platform.database;

import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** What to tell a Java caller that finds the pool empty. Its own transaction, and others like it, may hold all connections. */
@NullMarked
public final class SecondConnection {
    /** For calls that commit by themselves. */
    public static final String OF_OWN_COMMIT = DatabaseFailure.POOL_EXHAUSTED.message()
        + ". Inside a transaction, jobs(), Queues and some calls of Jakarta Messaging need a second connection: call them outside the"
        + " transaction, or allow two connections for each request in the pool. A step after a completed transaction can need one"
        + " too, even with REQUIRES_NEW: use applyAtCommit inside the transaction";
    /** For steps in the transaction of a caller. */
    public static final String OF_JOINED_STEP = DatabaseFailure.POOL_EXHAUSTED.message()
        + ". On Payara, apply needs a second connection after a flush of EclipseLink, or while a Connection is open: use applyAtCommit,"
        + " or allow two connections for each request in the pool";

    private SecondConnection() {
    }

    /** Runs a call of a handler's context. The handler's transaction has a connection already. */
    public static <T> T explainToHandler(Supplier<T> call) {
        try {
            return call.get();
        } catch (RuntimeException e) {
            if (DatabaseFailure.of(e) != DatabaseFailure.POOL_EXHAUSTED) {
                throw e;
            }
            throw new IllegalStateException("the pool is empty. On Payara, the keys and the SQL of a handler's context need a second"
                + " connection after a flush of EclipseLink, or while a Connection is open: call them earlier, use add(step), or allow"
                + " two connections for each slot in the pool", e);
        }
    }
}
