package dev.lockstep.spring.internal.transaction;

import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.support.TransactionSynchronizationUtils;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Tells an {@code afterCommit} callback's own code from a method or template that it calls. Spring reports nothing when those join its
 * transaction, so only the stack shows them.
 */
@NullMarked
final class CallbackStack {
    private static final String CALLBACKS = TransactionSynchronizationUtils.class.getName() + ".invokeAfterCommit";
    private static final Set<String> SCOPES = Set.of(CALLBACKS, TransactionSynchronizationUtils.class.getName() + ".invokeAfterCompletion",
        TransactionTemplate.class.getName() + ".execute", TransactionAspectSupport.class.getName() + ".invokeWithinTransaction");

    private CallbackStack() {
    }

    static boolean isDirectlyInCallback() {
        return hasScopesInCallback(0);
    }

    static boolean isInOutermostMethod() {
        return hasScopesInCallback(1);
    }

    private static boolean hasScopesInCallback(int count) {
        return StackWalker.getInstance().walk(frames -> frames.map(frame -> frame.getClassName() + "." + frame.getMethodName())
            .filter(SCOPES::contains).limit(count + 1L).toList().indexOf(CALLBACKS) == count);
    }
}
