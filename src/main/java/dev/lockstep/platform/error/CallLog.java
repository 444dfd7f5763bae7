package dev.lockstep.platform.error;

import dev.lockstep.step.LoggedFailure;
import java.lang.System.Logger.Level;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Logs the failed calls of a handler at a limited rate, so that one that fails for every message cannot fill the disk. */
@NullMarked
public final class CallLog {
    private static final int MAX_LINES_PER_SECOND = 10;

    private final System.Logger log;
    private final LongSupplier nanoTime;
    private long second;
    private long lines;
    private long leftOut;

    public CallLog(System.Logger log, LongSupplier nanoTime) {
        this.log = log;
        this.nanoTime = nanoTime;
    }

    /** Whether the limit allows another line in this second. If so, the caller must {@link #write} it. */
    public synchronized boolean admits() {
        long now = TimeUnit.NANOSECONDS.toSeconds(nanoTime.getAsLong());
        lines = now == second ? lines + 1 : 1;
        second = now;
        if (lines > MAX_LINES_PER_SECOND) {
            leftOut++;
        }
        return lines <= MAX_LINES_PER_SECOND;
    }

    /** Writes the text on one line, with the message's id and the number of lines that the limit has suppressed. */
    public void write(Level level, String text, UUID messageId, @Nullable Throwable failure) {
        long missing = takeLeftOut();
        log.log(level, LogText.of(text) + " (message id " + messageId
            + (missing == 0 ? ")" : "; " + missing + " lines about other calls were left out)"), LoggedFailure.withoutPayload(failure));
    }

    /** Writes the number of lines that were left out, if there are any. */
    public void writeLeftOut(Level level, LongFunction<String> text) {
        long missing = takeLeftOut();
        if (missing > 0) {
            log.log(level, LogText.of(text.apply(missing)));
        }
    }

    /** Whether no line has been asked for in this second, so that none will tell of those that were left out. */
    public synchronized boolean isQuiet() {
        return TimeUnit.NANOSECONDS.toSeconds(nanoTime.getAsLong()) != second;
    }

    private synchronized long takeLeftOut() {
        long missing = leftOut;
        leftOut = 0;
        return missing;
    }
}
