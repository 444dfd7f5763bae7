package dev.lockstep.platform.configuration;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import org.jspecify.annotations.NullMarked;

/** A connection has to wait for the database at least as long as a statement may run. */
@NullMarked
public final class ResponseTimeout {
    private static final Logger LOG = System.getLogger(ResponseTimeout.class.getName());
    private static final long MILLIS = 1000;

    private ResponseTimeout() {}

    /** The configured timeout. Without one, the default or what the deadline of a statement needs beyond it. */
    public static long seconds(Settings settings) {
        if (settings.isGiven(Setting.PG_RESPONSE_TIMEOUT_S) || !isTooShort(settings)) {
            return settings.number(Setting.PG_RESPONSE_TIMEOUT_S);
        }
        return settings.number(Setting.STATEMENT_TIMEOUT_MS) / MILLIS + 2;
    }

    /**
     * Warns of a default that is too short, which only a server without the launcher has: its configuration cannot calculate.
     *
     * @throws IllegalStateException if the configured timeout is too short
     */
    public static void check(Settings settings) {
        if (!isTooShort(settings)) {
            return;
        }
        String fault = "LOCKSTEP_PG_RESPONSE_TIMEOUT_S is shorter than LOCKSTEP_STATEMENT_TIMEOUT_MS: "
            + "connections would be dropped while their statements may still run";
        if (settings.isGiven(Setting.PG_RESPONSE_TIMEOUT_S)) {
            throw new IllegalStateException(fault);
        }
        LOG.log(Level.WARNING, "{0}. Set it to {1}", fault, seconds(settings));
    }

    private static boolean isTooShort(Settings settings) {
        return settings.number(Setting.PG_RESPONSE_TIMEOUT_S) * MILLIS < settings.number(Setting.STATEMENT_TIMEOUT_MS);
    }
}
