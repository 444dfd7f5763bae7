package dev.lockstep.platform.database;

import dev.lockstep.internal.Causes;
import java.sql.SQLException;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Finds the words of the database or its driver in a failure. The pool wraps them in messages of its own, which say nothing. */
@NullMarked
public final class DatabaseReason {
    /** Credentials, the right to connect, and limits on connections, of PostgreSQL or of a pooler. */
    private static final String LOGIN_STATES = "28...|53300|42501|08004|08P01";

    private DatabaseReason() {
    }

    /** The text, followed by the reason if the database could not be reached. */
    public static String appendedTo(String text, Throwable failure) {
        return DatabaseFailure.of(failure) != DatabaseFailure.DISCONNECTED ? text : text + of(failure).map(why -> ": " + why).orElse("");
    }

    public static Optional<String> sqlState(Throwable failure) {
        return report(failure).map(SQLException::getSQLState);
    }

    /** Whether the driver or the pool has thrown this very exception. Its causes do not count. */
    public static boolean isOfJdbc(Throwable exception) {
        return exception instanceof SQLException;
    }

    /** Whether this very exception reports a lost connection. Its causes do not count. */
    public static boolean isLostConnection(Throwable exception) {
        return exception instanceof SQLException report && String.valueOf(report.getSQLState()).matches("08...|57P..");
    }

    static Optional<String> of(Throwable failure) {
        return report(failure).map(SQLException::getMessage);
    }

    /** What anybody may read: the first line without quoted names, and nothing of the driver, which names hosts. */
    static Optional<String> withoutNames(Throwable failure) {
        return report(failure).filter(report -> isRefusedLogin(report) || !report.getSQLState().startsWith("08"))
            .map(SQLException::getMessage).flatMap(text -> text.lines().findFirst())
            .map(line -> line.replaceAll("[\"«»„“].*[\"«»“”]", "\"…\""));
    }

    /** Whether the database is up, but admits no further session. */
    static boolean isRefusedLogin(Throwable failure) {
        return report(failure).filter(report -> report.getSQLState().matches(LOGIN_STATES)).isPresent();
    }

    private static Optional<SQLException> report(Throwable failure) {
        return Causes.of(failure).filter(SQLException.class::isInstance)
            .map(SQLException.class::cast).filter(report -> report.getSQLState() != null).reduce((outer, inner) -> inner);
    }
}
