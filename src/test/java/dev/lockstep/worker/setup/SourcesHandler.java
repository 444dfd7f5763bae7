package dev.lockstep.worker.setup;

import dev.lockstep.step.Lockstep;
import dev.lockstep.step.StatementLimit;
import dev.lockstep.step.Step;
import dev.lockstep.step.StepFailedException;
import dev.lockstep.worker.spi.HandlerContext;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.MessageHandler;
import dev.lockstep.worker.spi.Mode;
import dev.lockstep.worker.spi.QueueHandler;
import jakarta.annotation.Resource;
import jakarta.ejb.EJB;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.RollbackException;
import jakarta.transaction.UserTransaction;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import javax.naming.InitialContext;
import javax.sql.DataSource;

/** Uses data sources in transactions of its own, and pushes what it has seen. */
@ApplicationScoped
@QueueHandler(queue = "sources", mode = Mode.REGULAR)
public class SourcesHandler implements MessageHandler<String> {
    @EJB(lookup = Lockstep.JNDI_NAME)
    private Lockstep lockstep;
    @Resource(lookup = "java:app/second")
    private DataSource second;
    @Inject
    private UserTransaction transaction;

    @Override
    public HandlerResult onMessage(String replyTo, HandlerContext context) throws Exception {
        lockstep.apply(new Step().push(replyTo, List.of(stepAfterSecondSource(replyTo), longStatement(),
            commitAfterSecondSource(replyTo))));
        return HandlerResult.completed();
    }

    private String stepAfterSecondSource(String queue) throws Exception {
        transaction.begin();
        try (Connection connection = second.getConnection()) {
            text(connection, "select 1");
            lockstep.apply(new Step().push(queue, 1));
            return "applied";
        } catch (StepFailedException e) {
            return "retryable " + e.isRetryable() + ": " + e.getMessage();
        } finally {
            transaction.rollback();
        }
    }

    private String commitAfterSecondSource(String queue) throws Exception {
        transaction.begin();
        try (Connection connection = second.getConnection()) {
            text(connection, "select 1");
            lockstep.applyAtCommit(new Step().push(queue, 1));
        }
        try {
            transaction.commit();
            return "applied";
        } catch (RollbackException e) {
            return "retryable " + ((StepFailedException) e.getCause()).isRetryable() + ": " + e.getCause().getMessage();
        }
    }

    @SuppressWarnings("try") // a limit works without being called
    private String longStatement() throws Exception {
        transaction.begin();
        try (Connection connection = InitialContext.<DataSource>doLookup("jdbc/lockstep").getConnection()) {
            String inside;
            try (StatementLimit limit = StatementLimit.set(connection, Duration.ofMinutes(5))) {
                inside = limits(connection);
            }
            return inside + ", then " + limits(connection);
        } finally {
            transaction.commit();
        }
    }

    private static String limits(Connection connection) throws SQLException {
        return text(connection, "show statement_timeout") + " " + connection.getNetworkTimeout();
    }

    private static String text(Connection connection, String query) throws SQLException {
        try (Statement statement = connection.createStatement(); ResultSet row = statement.executeQuery(query)) {
            row.next();
            return row.getString(1);
        }
    }
}
