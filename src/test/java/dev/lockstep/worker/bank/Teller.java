package dev.lockstep.worker.bank;

import dev.lockstep.worker.spi.HandlerContext;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.HandlerResult.Kind;
import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.Transactional;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import javax.sql.DataSource;

/** The bank's work in a transaction: a cached entity, an event for observers, and a row in another data source. */
@ApplicationScoped
public class Teller {
    @PersistenceContext
    private EntityManager entities;
    @Resource(lookup = "java:app/jdbc/copies")
    private DataSource copies;
    @Resource(lookup = "java:comp/TransactionSynchronizationRegistry")
    private TransactionSynchronizationRegistry transaction;
    @Inject
    private Event<Calls.Made> events;
    @Inject
    private Calls calls;

    /** Takes the money, and ends as the debit says. */
    public HandlerResult take(Debit debit, HandlerContext context) throws SQLException {
        String ending = calls.nextEnding("teller", debit);
        events.fire(new Calls.Made(debit.id(), context.attempt(), ending));
        entities.find(Account.class, debit.account()).take(debit.amount());
        context.execute("insert into bank_entry (account, debit) values (?, ?)", debit.account(), debit.id());
        if (debit.copied()) {
            try (Connection connection = copies.getConnection();
                 PreparedStatement insert = connection.prepareStatement("insert into bank_copy values (?)")) {
                insert.setString(1, debit.id());
                insert.execute();
            }
        }
        return end(ending, context);
    }

    /** The balance as the application sees it, and whether that comes from the cache. */
    @Transactional
    public String balance(String account) {
        boolean cached = entities.getEntityManagerFactory().getCache().contains(Account.class, account);
        return entities.find(Account.class, account).balance() + (cached ? " cached" : "");
    }

    private HandlerResult end(String ending, HandlerContext context) {
        switch (ending) {
            case "sqlError" -> context.execute("select 1 / 0");
            case "rollbackOnly" -> transaction.setRollbackOnly();
            case "cancelled" -> {
                context.query("select pg_advisory_xact_lock_shared(3201)");
                while (!context.isStopRequested()) {
                    Thread.yield();
                }
                throw new IllegalStateException("asked to stop");
            }
            default -> {
                return result(ending);
            }
        }
        return HandlerResult.completed();
    }

    /** The endings that need no transaction. */
    static HandlerResult result(String ending) {
        return switch (ending) {
            case "completed" -> HandlerResult.completed();
            case "archived" -> HandlerResult.archived();
            case "retry" -> HandlerResult.retry(Duration.ofMillis(5));
            case "invalidRetry" -> new HandlerResult(Kind.RETRY, Duration.ofMillis(-1), null);
            case "deadLetter" -> HandlerResult.deadLetter("refused");
            case "abandon" -> HandlerResult.abandon("not now");
            case "hopeless" -> throw new SecurityException("frozen");
            default -> throw new IllegalStateException(ending);
        };
    }
}
