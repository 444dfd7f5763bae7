package dev.lockstep.platform.database;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.jspecify.annotations.NullMarked;

/** A worker of a Citus cluster runs all statements. But its advisory locks, sequences and notifications are not those of other machines. */
@NullMarked
final class CitusWorker {
    private static final String HAS_CATALOG = "select where to_regclass('pg_catalog.pg_dist_local_group') is not null";
    private static final String IS_WORKER = "select from pg_catalog.pg_dist_local_group where groupid <> 0";

    private CitusWorker() {
    }

    /**
     * Keeps a node away from a worker.
     *
     * @throws IllegalStateException if the connection leads to one
     */
    static void refuse(Connection connection, String database) throws SQLException {
        if (finds(connection, HAS_CATALOG) && finds(connection, IS_WORKER)) {
            throw new IllegalStateException("The database (" + database + ") is a worker of a Citus cluster, where nodes would not see "
                + "each other's locks. Start with the address of the coordinator (docs/citus.md)");
        }
    }

    private static boolean finds(Connection connection, String query) throws SQLException {
        try (Statement statement = connection.createStatement(); ResultSet rows = statement.executeQuery(query)) {
            return rows.next();
        }
    }
}
