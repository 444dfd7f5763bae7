package dev.lockstep.worker;

import dev.lockstep.platform.error.CallLog;
import java.lang.System.Logger.Level;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/** The log of one handler's calls. Its errors are the dead letters, which have their own limit so that retries cannot crowd them out. */
@NullMarked
final class HandlerLog {
    private final CallLog deadLetters;
    private final CallLog others;

    HandlerLog(System.Logger log, LongSupplier nanoTime) {
        deadLetters = new CallLog(log, nanoTime);
        others = new CallLog(log, nanoTime);
    }

    CallLog of(Level level) {
        return level == Level.ERROR ? deadLetters : others;
    }

    /** Tells how many lines were left out, once their second is over. */
    void catchUp(String handler) {
        writeLeftOut(handler, CallLog::isQuiet);
    }

    /** The same at once, for a handler that has stopped. */
    void finish(String handler) {
        writeLeftOut(handler, _ -> true);
    }

    private void writeLeftOut(String handler, Predicate<CallLog> isDue) {
        String line = "Handler %s: %d lines about %s were left out";
        if (isDue.test(deadLetters)) {
            deadLetters.writeLeftOut(Level.ERROR, count -> line.formatted(handler, count, "dead letters"));
        }
        if (isDue.test(others)) {
            others.writeLeftOut(Level.WARNING, count -> line.formatted(handler, count, "failed calls"));
        }
    }
}
