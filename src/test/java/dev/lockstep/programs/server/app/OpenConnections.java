package dev.lockstep.programs.server.app;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** What a program does with connections beside its transactions. */
final class OpenConnections {
    interface Use {
        void with(Connection connection) throws Exception;
    }

    private final Container container;

    OpenConnections(Container container) {
        this.container = container;
    }

    void besideReader(Runnable body) throws SQLException {
        try (Connection reader = container.database.getConnection()) {
            reader.setReadOnly(true);
            try {
                body.run();
            } finally {
                reader.setReadOnly(false);
            }
        }
    }

    void besideCursor(Runnable body) throws Exception {
        inOwnTransaction(reader -> {
            try (PreparedStatement query = reader.prepareStatement("select generate_series(1, 3)")) {
                query.setFetchSize(1);
                try (ResultSet streamed = query.executeQuery()) {
                    streamed.next();
                    body.run();
                    streamed.next();
                }
            }
        });
    }

    void inOwnTransaction(Use use) throws Exception {
        withoutAutocommit(own -> {
            use.with(own);
            own.commit();
        });
    }

    void inTransactionOfSql(Use use) throws Exception {
        try (Connection own = container.database.getConnection()) {
            execute(own, "begin");
            try {
                use.with(own);
            } finally {
                execute(own, "commit");
            }
        }
    }

    /** Begins a transaction with the statement, and fails unless the condition holds in it after the body. */
    void keeping(String statement, String condition, Runnable body) throws Exception {
        withoutAutocommit(own -> {
            own.rollback();
            execute(own, statement);
            body.run();
            execute(own, "select 1 / (" + condition + ")::int");
        });
    }

    void withoutAutocommit(Use use) throws Exception {
        try (Connection manual = container.database.getConnection()) {
            manual.setAutoCommit(false);
            execute(manual, "select 1");
            try {
                use.with(manual);
            } finally {
                // Payara turns autocommit on after a transaction
                if (!manual.getAutoCommit()) {
                    manual.rollback();
                    manual.setAutoCommit(true);
                }
            }
        }
    }

    /** The pool hands out the connection that has come back last. */
    void afterClosingElsewhere(Runnable body) throws SQLException {
        Connection passed = container.database.getConnection();
        container.containerManaged.notSupported(() -> close(passed));
        CompletableFuture<Void> isTaken = new CompletableFuture<>();
        CompletableFuture<Void> isDone = new CompletableFuture<>();
        CompletableFuture<Void> other = CompletableFuture.runAsync(() -> container.containerManaged.requiresNew(() -> {
            try (Connection taken = container.database.getConnection()) {
                isTaken.complete(null);
                isDone.join();
                container.registry.setRollbackOnly();
            } catch (SQLException e) {
                throw new CompletionException(e);
            }
        }), task -> new Thread(task).start());
        try {
            CompletableFuture.anyOf(isTaken, other).join();
            body.run();
        } finally {
            isDone.complete(null);
            other.join();
        }
    }

    private static void execute(Connection connection, String sql) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            statement.execute();
        }
    }

    private static void close(Connection connection) {
        try {
            connection.close();
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }
}
