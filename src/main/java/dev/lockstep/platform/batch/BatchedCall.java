package dev.lockstep.platform.batch;

import java.util.Collection;

/** A call that can share a transaction with other calls. */
public interface BatchedCall {
    /** Only calls of an equal kind share a batch. */
    Object kind();

    /** What the call changes. Two calls that name an equal object never share a batch, so neither can affect the other's result. */
    Collection<?> conflicts();

    /** What the call locks in the database. Calls that name an equal object may share a batch, but never run in two at once. */
    default Collection<?> locks() {
        return conflicts();
    }

    /** How much of {@link BatchCommitter}'s weight limit the call uses. */
    default int weight() {
        return 0;
    }
}
