package dev.lockstep.bench;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** A worker of the limit. It runs prepared statements on its own connection, each in its own transaction unless they commit. */
final class SqlWorker implements Worker {
    private final Connection connection;
    private final List<PreparedStatement> statements = new ArrayList<>();
    private final Binder binder;
    private long round;

    /** Sets the parameters of a statement. */
    @FunctionalInterface
    interface Binder {
        /**
         * @param statement which statement, starting at 0
         * @param to where to set the parameters
         * @param round the number of the operation, starting at 0
         * @return how many items the statement moves
         */
        int bind(int statement, PreparedStatement to, long round) throws SQLException;
    }

    SqlWorker(Connection connection, Binder binder, String... statements) throws SQLException {
        this.connection = connection;
        this.binder = binder;
        for (String sql : statements) {
            this.statements.add(connection.prepareStatement(sql));
        }
    }

    @Override
    public int run() throws SQLException {
        int items = 0;
        for (int i = 0; i < statements.size(); i++) {
            PreparedStatement statement = statements.get(i);
            items += binder.bind(i, statement, round);
            if (statement.execute()) {
                readAll(statement);
            }
        }
        round++;
        return items;
    }

    private static void readAll(PreparedStatement statement) throws SQLException {
        try (ResultSet rows = statement.getResultSet()) {
            int columns = rows.getMetaData().getColumnCount();
            while (rows.next()) {
                rows.getString(columns);
            }
        }
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
