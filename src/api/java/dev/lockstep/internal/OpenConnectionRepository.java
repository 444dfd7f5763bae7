package dev.lockstep.internal;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Asks what an application has done so far on a connection that it holds. */
@NullMarked
public final class OpenConnectionRepository {
    /** The cursor without a name is this query's own. */
    private static final String HAS_WORK =
        "select pg_current_xact_id_if_assigned() is not null or exists (select from pg_cursors where name <> '' and not is_holdable)";

    private OpenConnectionRepository() {
    }

    /** Whether it is an open JDBC connection that is read-only, or has {@linkplain #hasUnfinishedWork unfinished work}. */
    public static boolean hasOtherWork(@Nullable Object resource) {
        try {
            return resource instanceof Connection connection && !connection.isClosed()
                && (connection.isReadOnly() || hasUnfinishedWork(connection));
        } catch (SQLException isBroken) {
            return false;
        }
    }

    /** Whether its transaction has written or locked rows, or has an open cursor. One that has failed counts too. */
    public static boolean hasUnfinishedWork(Connection connection) {
        try {
            if (connection.getAutoCommit()) {
                return false;
            }
            try (Statement statement = connection.createStatement(); ResultSet row = statement.executeQuery(HAS_WORK)) {
                return row.next() && row.getBoolean(1);
            }
        } catch (SQLException hasFailed) {
            return true;
        }
    }
}
