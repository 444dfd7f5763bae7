package dev.lockstep.testing;

import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.opentest4j.TestAbortedException;

/** Integration tests assume the programs that they need. With {@code -Dprograms.required=true}, a wrong assumption is a failure. */
public class RequiredPrograms implements TestExecutionExceptionHandler, LifecycleMethodExecutionExceptionHandler {
    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable thrown) throws Throwable {
        throw outcome(thrown);
    }

    @Override
    public void handleBeforeAllMethodExecutionException(ExtensionContext context, Throwable thrown) throws Throwable {
        throw outcome(thrown);
    }

    @Override
    public void handleBeforeEachMethodExecutionException(ExtensionContext context, Throwable thrown) throws Throwable {
        throw outcome(thrown);
    }

    private static Throwable outcome(Throwable thrown) {
        if (thrown instanceof TestAbortedException && Boolean.getBoolean("programs.required")) {
            return new AssertionError("This run may skip no test. " + thrown.getMessage(), thrown);
        }
        return thrown;
    }
}
