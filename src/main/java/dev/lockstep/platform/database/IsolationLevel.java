package dev.lockstep.platform.database;

import dev.lockstep.platform.cell.ServerWide;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;

/**
 * Lockstep locks first and reads afterwards, so its transactions need READ COMMITTED. The data source sets that level once for each
 * connection. Behind a pooler, a transaction may run in any session, so each one sets the level itself.
 */
@NullMarked
@ServerWide
@ApplicationScoped
public class IsolationLevel {
    /** Must come before the first query of a transaction. Later it fails, unless the transaction has this level already. */
    static final String SET = "set local transaction isolation level read committed";

    private volatile boolean isSetPerTransaction = true;

    void detectPooler(DataSource database) {
        try (Connection connection = database.getConnection()) {
            isSetPerTransaction = Pooler.serves(connection);
        } catch (SQLException e) {
            throw new DatabaseException(e);
        }
    }

    boolean isSetPerTransaction() {
        return isSetPerTransaction;
    }
}
