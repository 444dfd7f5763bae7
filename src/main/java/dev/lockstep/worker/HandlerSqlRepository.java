package dev.lockstep.worker;

import dev.lockstep.platform.database.DriverConnection;
import dev.lockstep.platform.database.PipelineRepository;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.hibernate.Session;
import org.postgresql.core.TransactionState;

/** Runs the SQL of handlers on the connection of their transaction. */
@ApplicationScoped
public class HandlerSqlRepository extends PipelineRepository {
    @FunctionalInterface
    private interface Work<T> {
        T with(PreparedStatement statement) throws SQLException;
    }

    /** Payara finds the persistence unit in the deployment that first uses it, which must not be that of a handler. */
    void start(@Observes @Initialized(ApplicationScoped.class) Object started) {
        entities.getEntityManagerFactory();
    }

    /** The number of changed rows. */
    int execute(String sql, Object... parameters) {
        return run(sql, parameters, statement -> {
            statement.execute();
            return Math.max(0, statement.getUpdateCount());
        });
    }

    List<Map<String, Object>> query(String sql, Object... parameters) {
        return run(sql, parameters, statement -> {
            List<Map<String, Object>> rows = new ArrayList<>();
            try (ResultSet result = statement.executeQuery()) {
                ResultSetMetaData columns = result.getMetaData();
                while (result.next()) {
                    Map<String, Object> row = new LinkedHashMap<>();
                    for (int i = 1; i <= columns.getColumnCount(); i++) {
                        row.put(columns.getColumnLabel(i), result.getObject(i));
                    }
                    rows.add(row);
                }
            }
            return rows;
        });
    }

    /** A statement would begin another transaction, which has no guard against the handler's own commit. */
    private static void requireOpenTransaction(Connection connection) throws SQLException {
        if (DriverConnection.of(connection).getTransactionState() == TransactionState.IDLE) {
            throw new IllegalStateException("the handler has ended its transaction with a commit or a rollback of its own");
        }
    }

    /** Throws an exception that does not mark the transaction for rollback, so that the handler can catch it. */
    private <T> T run(String sql, Object[] parameters, Work<T> work) {
        return entities.unwrap(Session.class).doReturningWork(connection -> {
            try (PreparedStatement statement = connection.prepareStatement(sql)) {
                requireOpenTransaction(connection);
                for (int i = 0; i < parameters.length; i++) {
                    statement.setObject(i + 1, parameters[i]);
                }
                return work.with(statement);
            } catch (SQLException e) {
                throw new IllegalStateException(e.getMessage(), e);
            }
        });
    }
}
