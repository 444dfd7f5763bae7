package dev.lockstep.host;

import java.util.logging.Filter;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import org.jspecify.annotations.NullMarked;

/**
 * Lockstep logs each of its failures itself, at most once a minute. This keeps the container, Hibernate and the pool from adding a stack
 * trace for each attempt, and lets the failures of applications through.
 */
@NullMarked
public final class RepetitionFilter implements Filter {
    @Override
    public boolean isLoggable(LogRecord entry) {
        int level = entry.getLevel().intValue();
        if (level < Level.WARNING.intValue()) {
            return true;
        }
        Owner owner = Owner.of(Thread.currentThread().getContextClassLoader());
        if (String.valueOf(entry.getLoggerName()).startsWith("org.jboss.jca.")) {
            // the pools share a thread that checks idle connections, and it does not say whose they are
            return owner == Owner.APPLICATION || level > Level.WARNING.intValue();
        }
        return owner != Owner.LOCKSTEP;
    }
}
