package dev.lockstep.platform.error;

import dev.lockstep.internal.Causes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Logs unexpected exceptions, each kind at most once a minute. One kind never hides another, because their responses point to the log. */
@NullMarked
public final class FaultLog {
    private static final int MAX_KINDS = 1000;

    private final System.Logger log;
    private final String what;
    private final Map<List<Object>, FailureLog> kinds = new ConcurrentHashMap<>();

    /** @param what the start of the log line */
    public FaultLog(System.Logger log, String what) {
        this.log = log;
        this.what = what;
    }

    /**
     * Logs a failure, unless one of its kind was logged within the last minute.
     *
     * @param where distinguishes this failure from others of its kind
     * @param code tells kinds apart that are thrown at the same place, such as an SQLSTATE
     */
    public void add(String where, String code, Throwable thrown) {
        if (kinds.size() >= MAX_KINDS) {
            kinds.clear();
        }
        kinds.computeIfAbsent(kind(code, thrown), _ -> new FailureLog(log, what)).add(where, thrown);
    }

    /** What was thrown, and through which of Lockstep's code. Messages do not count, because they contain names and numbers. */
    private static List<Object> kind(String code, Throwable thrown) {
        List<Object> kind = new ArrayList<>(List.of(code));
        for (Throwable cause : Causes.of(thrown).toList()) {
            kind.add(cause.getClass().getName());
            kind.add(Stream.of(cause.getStackTrace()).filter(frame -> frame.getClassName().startsWith("dev.lockstep."))
                .toList().hashCode());
        }
        return kind;
    }
}
