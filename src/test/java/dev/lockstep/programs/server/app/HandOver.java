package dev.lockstep.programs.server.app;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.logging.Level;
import java.util.logging.LogManager;
import java.util.logging.Logger;
import javax.sql.DataSource;

/** A thread that the server does not manage closes a program's connection, and takes it from the pool again for work of its own. */
final class HandOver {
    private static final int MOST_CONNECTIONS = 12;

    private final DataSource database;
    private final CompletableFuture<Void> isTaken = new CompletableFuture<>();
    private final CompletableFuture<Void> mayWork = new CompletableFuture<>();
    private final FutureTask<Void> outcome;
    private final Thread thread;

    HandOver(DataSource database, OpenConnections.Use work) throws SQLException {
        this.database = database;
        Connection passed = database.getConnection();
        int backend = backendOf(passed);
        outcome = new FutureTask<>(() -> {
            passed.close();
            try (Connection taken = take(backend)) {
                isTaken.complete(null);
                mayWork.join();
                work.with(taken);
            }
            return null;
        });
        thread = new Thread(null, outcome, "hand-over", 0, false);
    }

    /** Returns when the thread has the connection, or waits to close it. */
    void start() {
        thread.start();
        OpenConnections.await(() -> isTaken.isDone() || outcome.isDone() || thread.getState() == Thread.State.BLOCKED
            && thread.getStackTrace()[0].getMethodName().equals("connectionClosed"));
    }

    /** Starts when Payara logs that it is about to enlist a connection for this thread. */
    void startAtEnlistment() {
        whenPayaraLogs(".enlistResource", this::start);
    }

    /** Runs code in this thread when Payara's transaction manager next logs the text. */
    static void whenPayaraLogs(String text, Runnable code) {
        Thread caller = Thread.currentThread();
        LogManager loggers = LogManager.getLogManager();
        Logger logger = loggers.getLogger(Collections.list(loggers.getLoggerNames()).stream()
            .filter(name -> name.endsWith(".jta.com.sun.enterprise.transaction")).findFirst().orElseThrow());
        Level level = logger.getLevel();
        logger.setFilter(line -> {
            if (Thread.currentThread() == caller && line.getMessage().contains(text)) {
                logger.setLevel(level);
                logger.setFilter(null);
                code.run();
            }
            return line.getLevel().intValue() > Level.FINE.intValue();
        });
        logger.setLevel(Level.FINE);
    }

    void finish() {
        mayWork.complete(null);
        OpenConnections.await(() -> outcome.isDone() && outcome.get() == null);
    }

    /** Returns another connection if the pool does not hand that one out. */
    private Connection take(int backend) throws SQLException {
        List<Connection> others = new ArrayList<>();
        try {
            Connection next = database.getConnection();
            while (backendOf(next) != backend && others.size() < MOST_CONNECTIONS) {
                others.add(next);
                next = database.getConnection();
            }
            return next;
        } finally {
            for (Connection other : others) {
                other.close();
            }
        }
    }

    private static int backendOf(Connection connection) throws SQLException {
        try (java.sql.Statement query = connection.createStatement(); ResultSet row = query.executeQuery("select pg_backend_pid()")) {
            row.next();
            return row.getInt(1);
        }
    }
}
