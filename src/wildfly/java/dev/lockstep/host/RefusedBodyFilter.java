package dev.lockstep.host;

import io.undertow.server.RequestTooBigException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.logging.Filter;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Keeps the server from logging a stack trace for each read that {@link BodyLimit} has failed, which logs the refusal itself. */
@NullMarked
final class RefusedBodyFilter {
    private static final int MAX_CAUSES = 20;
    /** Also holds the loggers, which would lose their filter to the garbage collector. */
    private static final List<Logger> LOGGERS = List.of(Logger.getLogger("io.undertow.request"),
        Logger.getLogger("org.jboss.resteasy.core.providerfactory.DefaultExceptionMapper"));
    private static final AtomicBoolean IS_INSTALLED = new AtomicBoolean();

    private RefusedBodyFilter() {
    }

    /** Must run before Lockstep starts, which can remove its own filters only while they are the outermost. */
    static void install() {
        if (IS_INSTALLED.compareAndSet(false, true)) {
            for (Logger logger : LOGGERS) {
                Filter configured = logger.getFilter();
                logger.setFilter(entry -> !isRefusal(entry) && (configured == null || configured.isLoggable(entry)));
            }
        }
    }

    private static boolean isRefusal(LogRecord entry) {
        return Stream.iterate(entry.getThrown(), Objects::nonNull, Throwable::getCause).limit(MAX_CAUSES).anyMatch(cause ->
            cause instanceof RequestTooBigException && String.valueOf(cause.getMessage()).startsWith(BodyLimits.TOO_LONG));
    }
}
