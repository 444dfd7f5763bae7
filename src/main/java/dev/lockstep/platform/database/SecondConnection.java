package dev.lockstep.platform.database;

import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** What to tell a Java caller that finds the pool empty. Its own transaction, and others like it, may hold all connections. */
@NullMarked
public final class SecondConnection {
    /** For calls that commit by themselves. */
    public static final String OF_OWN_COMMIT = DatabaseFailure.POOL_EXHAUSTED.message()
        + ". Inside a transaction, cancelling a job, Queues and some calls of Jakarta Messaging need a second connection: call them"
        + " outside the transaction. Outside one, each send or step needs one while a Connection is open: close that first. A step after"
        + " a completed transaction can need one too, even with REQUIRES_NEW: use applyAtCommit inside the transaction. Or allow two"
        + " connections for each request in the pool";
    /** For steps in the transaction of a caller. */
    public static final String OF_JOINED_STEP = DatabaseFailure.POOL_EXHAUSTED.message()
        + ". In REQUIRES_NEW, a send or a step needs a second connection while the outer transaction holds one: call it before that"
        + " uses the database. On Payara, apply and jobs().status need one after a flush of EclipseLink, or while a Connection is open:"
        + " call them earlier, or use applyAtCommit. Or allow two connections for each request in the pool";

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
