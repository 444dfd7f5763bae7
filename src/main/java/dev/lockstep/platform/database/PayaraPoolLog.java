package dev.lockstep.platform.database;

import java.util.ArrayList;
import java.util.List;
import java.util.logging.Filter;
import java.util.logging.Handler;
import java.util.logging.LogManager;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps Payara's pool from logging a stack trace for each attempt of Lockstep to connect, and lets the entries of applications through. The
 * logging.properties for Payara Micro asks for that, but cannot name a class of the WAR as its filter.
 */
@NullMarked
final class PayaraPoolLog {
    /** Names a logger. The filter is on the handlers, because the loggers below that one would not inherit it. */
    private static final String PROPERTY = "dev.lockstep.pool-logger";

    private final List<Runnable> removals = new ArrayList<>();

    void addFilter() {
        String pool = LogManager.getLogManager().getProperty(PROPERTY);
        if (pool != null) {
            Stream.of(Logger.getLogger("").getHandlers()).forEach(handler -> addFilter(handler, pool));
        }
    }

    private void addFilter(Handler handler, String pool) {
        Filter configured = handler.getFilter();
        handler.setFilter(entry -> !(String.valueOf(entry.getLoggerName()).startsWith(pool) && isInLockstep())
            && (configured == null || configured.isLoggable(entry)));
        removals.add(() -> handler.setFilter(configured));
    }

    private static boolean isInLockstep() {
        return PayaraPoolLog.class.getClassLoader().equals(Thread.currentThread().getContextClassLoader());
    }

    void removeFilter() {
        removals.forEach(Runnable::run);
        removals.clear();
    }
}
