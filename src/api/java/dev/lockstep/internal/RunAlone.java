package dev.lockstep.internal;

import org.jspecify.annotations.NullMarked;

/**
 * Ends a call that has to run again alone. It is an error, so that the application's own catch blocks and retries let it pass.
 *
 * @deprecated only the libraries of 1.2.0 use it
 */
@Deprecated(since = "1.4.0")
@NullMarked
public final class RunAlone extends Error {
    public static final String REASON = "a second transaction cannot begin inside a shared one, so its messages run again one by one";
    private static final long serialVersionUID = 1;

    public RunAlone() {
        super(REASON);
    }
}
