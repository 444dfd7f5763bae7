package dev.lockstep.programs.server.app;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** What a program does with connections beside its transactions. */
final class OpenConnections {
    interface Use {
        void with(Connection connection) throws Exception;
    }

    interface Task {
        void run() throws Exception;
    }

    private static final String LOCK = "select pg_advisory_xact_lock(7)";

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

    /** A second connection is in the middle of a statement. That keeps {@code begin()} waiting until the first has been closed. */
    void closingDuringBegin(Runnable body) throws Exception {
        Thread caller = Thread.currentThread();
        Connection passed = container.database.getConnection();
        withoutAutocommit(busy -> {
            CompletableFuture<Void> isBusy = new CompletableFuture<>();
            CompletableFuture<Void> isDone = new CompletableFuture<>();
            FutureTask<Void> executor = inBackground(() -> withoutAutocommit(holder -> {
                try (passed) {
                    execute(holder, LOCK);
                    inBackground(() -> execute(busy, LOCK));
                    await(() -> blocksAnother(holder));
                    isBusy.complete(null);
                    await(() -> caller.getState().name().endsWith("WAITING")
                        && Stream.of(caller.getStackTrace()).anyMatch(frame -> frame.getMethodName().equals("begin")));
                }
                holder.rollback();
                isDone.join();
            }));
            await(isBusy::isDone);
            try {
                body.run();
            } finally {
                isDone.complete(null);
                executor.get();
            }
        });
    }

    /** Holds so many connections at once, and rolls each one back. */
    void rollBack(int connections) throws Exception {
        if (connections > 0) {
            withoutAutocommit(taken -> rollBack(connections - 1));
        }
    }

    /** Holds so many connections at once, and aborts each one. */
    void abort(int connections) throws SQLException {
        if (connections > 0) {
            try (Connection taken = container.database.getConnection()) {
                abort(connections - 1);
                taken.abort(Runnable::run);
            }
        }
    }

    static void inPlainThread(Task task) throws Exception {
        FutureTask<Void> future = futureOf(task);
        new Thread(null, future, "plain", 0, false).start();
        future.get();
    }

    private static boolean blocksAnother(Connection holder) throws SQLException {
        try (PreparedStatement query = holder.prepareStatement("select from pg_locks where pg_backend_pid() = any (pg_blocking_pids(pid))");
             ResultSet waiting = query.executeQuery()) {
            return waiting.next();
        }
    }

    private static FutureTask<Void> inBackground(Task task) {
        FutureTask<Void> future = futureOf(task);
        new Thread(future).start();
        return future;
    }

    private static FutureTask<Void> futureOf(Task task) {
        return new FutureTask<>(() -> {
            task.run();
            return null;
        });
    }

    static void await(Callable<Boolean> condition) {
        long start = System.nanoTime();
        try {
            while (!condition.call()) {
                if (System.nanoTime() - start > Duration.ofSeconds(20).toNanos()) {
                    throw new AssertionError("the other thread has not got that far");
                }
                LockSupport.parkNanos(Duration.ofMillis(5).toNanos());
            }
        } catch (Exception e) {
            throw new IllegalStateException(e);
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
