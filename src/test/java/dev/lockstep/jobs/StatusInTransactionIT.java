package dev.lockstep.jobs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.step.JobStatus;
import dev.lockstep.step.JobStatus.State;
import dev.lockstep.step.Lockstep;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.step.StepFailedException;
import dev.lockstep.step.StepRefusedException;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.SqlSession;
import dev.lockstep.testing.TestDatabase;
import jakarta.annotation.Resource;
import jakarta.ejb.EJB;
import jakarta.transaction.Status;
import jakarta.transaction.UserTransaction;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** The status of a job, read on the connection of the caller's transaction. */
@ArquillianTest
class StatusInTransactionIT {
    private static final String SNAPSHOT = "set transaction isolation level repeatable read; select 1";

    private final String queue = "exports-" + UUID.randomUUID();

    @EJB
    private Lockstep lockstep;
    @Resource
    private UserTransaction transaction;
    @Resource(lookup = "java:comp/env/jdbc/lockstep")
    private DataSource database;

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @Test
    void seesWhatTheTransactionHasPushed() throws Throwable {
        push("earlier");
        commit(() -> {
            push("own");
            sql("select lockstep.push('" + queue + "', '1', null, 'in-sql')");

            assertEquals(State.WAITING, state("own"));
            assertEquals(State.WAITING, state("in-sql"));
            assertEquals(State.ABSENT, state("other"));
        });
    }

    @Test
    void aFailedReadLeavesTheTransactionAsItWas() throws Throwable {
        push("earlier");
        commit(() -> {
            push("before");
            sql("set local lock_timeout = '50ms'");
            String settings = text(TestDatabase.PLANNER);
            try (SqlSession _ = SqlSession.open().run("lock table lockstep.failed_attempt")) {
                assertTrue(assertThrows(StepFailedException.class, () -> state("earlier")).isRetryable());
            }
            assertThrows(StepRefusedException.class, () -> state(""));
            sql("set local lock_timeout = default");

            assertEquals(State.WAITING, state("earlier"));
            assertEquals(settings, text(TestDatabase.PLANNER));
            push("after");
        });

        assertEquals(State.WAITING, state("before"));
        assertEquals(State.WAITING, state("after"));
    }

    @Test
    void aboveReadCommittedItSeesTheSnapshot() throws Throwable {
        push("earlier");
        commit(() -> {
            sql(SNAPSHOT);
            CompletableFuture.runAsync(() -> push("later")).join();

            assertEquals(State.WAITING, state("earlier"));
            assertEquals(State.ABSENT, state("later"));
        });
    }

    /** Appending them needs a connection, which the callers could be holding. */
    @Test
    void doesNotWaitForPushesInSql() throws Throwable {
        push("earlier");
        try (SqlSession _ = SqlSession.open().stopMovers(); SqlSession sender = SqlSession.open()) {
            sender.tryPush(queue, "1", null, "now", null);
            sender.tryPush(queue, "1", null, "later", "{\"delayMs\": 3.6e6}");
            sender.tryPush(queue, "1", null, "earlier", null);
            sender.commit();
            commit(() -> {
                sql(SNAPSHOT);

                assertEquals(State.WAITING, state("now"));
                assertEquals(State.ABSENT, lockstep.jobs().status(queue, "elsewhere", "now").state());
                JobStatus later = lockstep.jobs().status(queue, "later");
                assertEquals(State.DELAYED, later.state());
                assertTrue(later.dueAt().isAfter(Instant.now().plusSeconds(3000)));
                // only the append tells whether that push is a duplicate or a new job
                assertTrue(assertThrows(StepFailedException.class, () -> state("earlier")).isRetryable());
            });
        }
    }

    /** It may go on to use another data source. */
    @Test
    void aTransactionWithoutAConnectionGetsNone() throws Throwable {
        push("earlier");
        commit(() -> {
            assertEquals(State.WAITING, state("earlier"));

            // fails after a transaction's first query
            sql(SNAPSHOT);
        });
    }

    @Test
    void aTransactionThatIsMarkedForRollbackCanStillAsk() throws Exception {
        push("earlier");
        transaction.begin();
        try {
            sql("select 1");
            transaction.setRollbackOnly();

            assertEquals(State.WAITING, state("earlier"));
        } finally {
            transaction.rollback();
        }
    }

    private void commit(Executable work) throws Throwable {
        transaction.begin();
        try {
            work.execute();
            transaction.commit();
        } finally {
            if (transaction.getStatus() != Status.STATUS_NO_TRANSACTION) {
                transaction.rollback();
            }
        }
    }

    private void push(String id) {
        lockstep.apply(new Step().push(Push.to(queue, 1).transactionId(id)));
    }

    private State state(String id) {
        return lockstep.jobs().status(queue, id).state();
    }

    private void sql(String text) throws SQLException {
        try (Connection connection = database.getConnection(); Statement statement = connection.createStatement()) {
            statement.execute(text);
        }
    }

    private String text(String query) throws SQLException {
        try (Connection connection = database.getConnection(); Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(query)) {
            row.next();
            return row.getString(1);
        }
    }
}
