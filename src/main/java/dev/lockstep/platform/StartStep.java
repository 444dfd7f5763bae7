package dev.lockstep.platform;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;

/** Logs in one line why the application does not start. The container logs hundreds of lines after it. */
public final class StartStep {
    private static final Logger LOG = System.getLogger(StartStep.class.getName());

    private StartStep() {}

    /** Runs a step of the start, and logs and rethrows its failure. */
    public static void run(Runnable step) {
        try {
            step.run();
        } catch (RuntimeException e) {
            // a dedicated server hides the container's stack traces, so log the stack trace of an unexpected failure here
            LOG.log(Level.ERROR, "Lockstep does not start: " + e.getMessage(), e instanceof IllegalStateException ? null : e);
            throw e;
        }
    }
}
