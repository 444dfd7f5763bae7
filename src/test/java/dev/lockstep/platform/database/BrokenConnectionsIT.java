package dev.lockstep.platform.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.lockstep.testing.LockstepArchive;
import jakarta.annotation.Resource;
import jakarta.transaction.UserTransaction;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.postgresql.core.BaseConnection;

/** A handler's timeout closes its connection. No other caller may get that connection from the pool. */
@ArquillianTest
class BrokenConnectionsIT {
    private static final int ROUNDS = 20;
    /** More than the pool has connections, so that somebody always waits for one. */
    private static final int BORROWERS = 40;

    @Resource(lookup = "java:comp/env/jdbc/lockstep")
    private DataSource pool;

    @Resource
    private UserTransaction transaction;

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    /** If a statement fails on a closed connection, WildFly's pool has that connection among its free ones for a moment. */
    @Test
    void aConnectionThatBreaksInUseReachesNobodyElse() throws Exception {
        AtomicBoolean isOver = new AtomicBoolean();
        List<String> failures = new CopyOnWriteArrayList<>();
        List<Thread> others =
            Stream.generate(() -> Thread.ofPlatform().start(() -> borrowUntil(isOver, failures))).limit(BORROWERS).toList();
        try {
            for (int round = 0; round < ROUNDS; round++) {
                breakInATransaction();
            }
        } finally {
            isOver.set(true);
            for (Thread other : others) {
                other.join();
            }
        }

        assertEquals(List.of(), failures);
    }

    private void breakInATransaction() throws Exception {
        transaction.begin();
        try (Connection connection = pool.getConnection(); Statement statement = connection.createStatement()) {
            connection.unwrap(BaseConnection.class).abort(Runnable::run);
            assertThrows(SQLException.class, () -> statement.execute("select 1"));
        } finally {
            transaction.rollback();
        }
    }

    private void borrowUntil(AtomicBoolean isOver, List<String> failures) {
        while (!isOver.get()) {
            try (Connection connection = pool.getConnection(); Statement statement = connection.createStatement()) {
                statement.execute("select pg_sleep(0.02)");
            } catch (SQLException e) {
                failures.add(e.toString());
            }
        }
    }
}
