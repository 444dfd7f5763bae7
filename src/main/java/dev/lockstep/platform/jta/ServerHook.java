package dev.lockstep.platform.jta;

import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import org.jspecify.annotations.NullMarked;

/** Reports what the thread of a transaction does with the server's transaction manager, until it is removed. */
@NullMarked
interface ServerHook {
    interface Listener {
        void suspended();

        /** Called before the second transaction has done any work. */
        void begun(Transaction second) throws SystemException;
    }

    void remove() throws ReflectiveOperationException;
}
