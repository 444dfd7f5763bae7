package dev.lockstep.transaction;

import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.jspecify.annotations.NullMarked;

/**
 * Recognizes code that runs after its transaction, such as a transactional observer. WildFly leaves the finished transaction on the
 * thread there. After a rollback, that has the same status as one that has timed out under its running method.
 */
@NullMarked
final class CompletionCallback {
    private CompletionCallback() {
    }

    /** Takes the status of the thread's transaction. In doubt, the answer is no. */
    static boolean isRunning(int status) {
        return status == Status.STATUS_COMMITTED || (status == Status.STATUS_ROLLEDBACK && isOnStack() && hasTimeLeft());
    }

    private static boolean isOnStack() {
        return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE).walk(frames -> frames.anyMatch(frame ->
            frame.getMethodName().equals("afterCompletion") && Synchronization.class.isAssignableFrom(frame.getDeclaringClass())));
    }

    /** A callback may have begun its own transaction, and that may have timed out. WildFly rounds the remaining seconds up. */
    @SuppressWarnings("BanJNDI") // the name is a constant
    private static boolean hasTimeLeft() {
        try {
            Transaction current = InitialContext.<TransactionManager>doLookup("java:jboss/TransactionManager").getTransaction();
            return current.getClass().getMethod("getEstimatedRemainingTime").invoke(current) instanceof Integer seconds && seconds > 1;
        } catch (NamingException | SystemException | ReflectiveOperationException unknown) {
            return false;
        }
    }
}
