package dev.lockstep.platform.health;

import dev.lockstep.internal.Causes;
import dev.lockstep.platform.database.DatabaseFailure;
import dev.lockstep.platform.database.DatabaseReason;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.logging.Filter;
import java.util.logging.LogRecord;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Lets the first entry about a lost connection to Lockstep's database into the log, and counts the others until {@link #end}. It runs in
 * threads that hold locks of the pool, so it must not ask the database.
 */
@NullMarked
final class OutageFilter implements Filter {
    /** WildFly's pool has discarded a connection as it was handed out. That has other reasons too, so it begins no outage. */
    private static final String DISCARDED = "IJ000457.*state=DESTROYED";
    private static final Pattern WAS_DISCARDED = Pattern.compile(DISCARDED);
    /** Payara's heading for any failed call of an EJB. The exception follows in an entry of its own. */
    private static final String FAILED_CALL = "AS-EJB-00056|A system exception occurred during an invocation on EJB";
    /** Entries without an exception: of Hibernate, the driver, the transaction manager and Lockstep. */
    private static final Pattern LOST = Pattern.compile("SQLState: (null|08|57P)|IJ000453|IJ000621|An I/O error occurred while sending"
        + "|connection has been closed|FATAL: terminating connection|ARJUNA012091|" + DatabaseFailure.DISCONNECTED.message()
        + "|in the database: " + DatabaseFailure.DISCONNECTED + "|" + DISCARDED + "|" + FAILED_CALL);

    private final AtomicBoolean hasBegun = new AtomicBoolean();
    private final AtomicLong leftOut = new AtomicLong();

    @Override
    public boolean isLoggable(LogRecord entry) {
        List<Throwable> causes = Causes.of(entry.getThrown()).toList();
        boolean isDiscarded = hasBegun.get() && causes.stream().anyMatch(OutageFilter::isDiscarded);
        boolean isLost = causes.isEmpty() ? LOST.matcher(String.valueOf(entry.getMessage())).find()
            : (isDiscarded || causes.stream().anyMatch(DatabaseReason::isLostConnection))
                && causes.stream().noneMatch(OutageFilter::isInDoubt);
        if (!isLost) {
            return true;
        }
        if (!hasBegun.get() && (!isOfLockstep(entry, causes) || hasBegun.compareAndSet(false, true))) {
            return true;
        }
        leftOut.incrementAndGet();
        return false;
    }

    private static boolean isDiscarded(Throwable cause) {
        return DatabaseReason.isOfJdbc(cause) && WAS_DISCARDED.matcher(String.valueOf(cause.getMessage())).find();
    }

    /** A person may have to find out whether that commit has happened. */
    private static boolean isInDoubt(Throwable cause) {
        return cause.getClass().getSimpleName().startsWith("Heuristic");
    }

    /** Not the outage of another database, and not a line without an exception, which a full pool causes too. */
    private static boolean isOfLockstep(LogRecord entry, List<Throwable> causes) {
        return String.valueOf(entry.getLoggerName()).startsWith("dev.lockstep.")
            || causes.stream().anyMatch(cause -> String.valueOf(cause.getMessage()).contains("jdbc/lockstep"))
            || causes.stream().flatMap(cause -> Stream.of(cause.getStackTrace()))
                .anyMatch(frame -> frame.getClassName().startsWith("dev.lockstep."));
    }

    boolean hasBegun() {
        return hasBegun.get();
    }

    /** The next entry about a lost connection is logged again. */
    void end() {
        hasBegun.set(false);
    }

    /** How many entries were left out since the last call. */
    long takeLeftOut() {
        return leftOut.getAndSet(0);
    }
}
