package dev.lockstep.worker.units;

import dev.lockstep.step.Lockstep;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.step.Timer;
import dev.lockstep.till.Till;
import dev.lockstep.worker.spi.HandlerContext;
import dev.lockstep.worker.spi.HandlerDeployment;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.ListHandler;
import dev.lockstep.worker.spi.MessageHandler;
import dev.lockstep.worker.spi.QueueHandler;
import dev.lockstep.worker.spi.Retry;
import dev.lockstep.worker.spi.Subscribe;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.ejb.EJB;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import jakarta.persistence.LockModeType;
import jakarta.persistence.PersistenceContext;
import jakarta.persistence.PostPersist;
import jakarta.persistence.Version;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import javax.sql.DataSource;
import org.hibernate.Session;
import org.hibernate.context.spi.CurrentTenantIdentifierResolver;

/** Uses the feature that the first word of a message names. The second word is a name or a tenant. */
@ApplicationScoped
@QueueHandler(queue = UnitsHandler.QUEUE, group = "g", subscription = Subscribe.ALL, messagesPerTransaction = 16)
public class UnitsHandler implements MessageHandler<String> {
    public static final String QUEUE = "hibernate-units";
    public static final String LISTS = "hibernate-lists";
    private static final ThreadLocal<String> TENANT = new ThreadLocal<>();

    @PersistenceContext(unitName = "plain")
    private EntityManager plain;
    @PersistenceContext(unitName = "cached")
    private EntityManager cached;
    @PersistenceContext(unitName = "tenants")
    private EntityManager tenants;
    @Resource(lookup = "java:app/jdbc/copies")
    private DataSource second;
    @EJB(lookup = Lockstep.JNDI_NAME)
    private Lockstep lockstep;
    @Inject
    private EndOfRequest endOfRequest;

    @RequestScoped
    public static class EndOfRequest {
        private Runnable action;

        void then(Runnable next) {
            action = next;
        }

        @PreDestroy
        void end() {
            action.run();
        }
    }

    /** Does the same for each message of a list. */
    @ApplicationScoped
    @QueueHandler(queue = LISTS, group = "g", subscription = Subscribe.ALL, messagesPerTransaction = 16, retry = @Retry(delayMillis = 0))
    public static class Lists implements ListHandler<String> {
        @Inject
        private UnitsHandler single;

        @Override
        public HandlerResult onMessages(List<String> texts, HandlerContext context) throws SQLException {
            for (String text : texts) {
                single.onMessage(text, context);
            }
            return HandlerResult.completed();
        }
    }

    @ApplicationScoped
    public static class Handlers extends HandlerDeployment {
    }

    @Entity(name = "units_draft")
    public static class Draft {
        @Id
        String name;
        @Version
        int version;
        transient Runnable whenFlushed;

        @PostPersist
        void flushed() {
            whenFlushed.run();
        }
    }

    public static class CurrentTenant implements CurrentTenantIdentifierResolver<String> {
        @Override
        public String resolveCurrentTenantIdentifier() {
            return TENANT.get();
        }

        @Override
        public boolean validateExistingCurrentSessions() {
            return false;
        }
    }

    @Override
    public HandlerResult onMessage(String text, HandlerContext context) throws SQLException {
        String[] words = text.split(" ");
        String seen = null;
        switch (words[0]) {
            case "entity", "bulk" -> Till.addCoin(cached, words[1], words[0].equals("bulk"));
            case "fail" -> context.query("select 1 / (? - 1)", context.attempt());
            case "lock" -> plain.find(Draft.class, words[1], LockModeType.OPTIMISTIC_FORCE_INCREMENT);
            case "tenant" -> seen = openSession(words[1]);
            case "lateTenant" -> endOfRequest.then(() -> openSession(words[1]));
            case "xa" -> seen = replaceSetting(words[1]);
            case "push" -> context.push(words[1], words[0]);
            case "apply" -> lockstep.apply(new Step().push(Push.to(words[1], words[0])));
            case "applyAtCommit" -> lockstep.applyAtCommit(new Step().push(Push.to(words[1], words[0])));
            case "flush" -> {
                context.push(words[1], "push");
                inFlush(() -> lockstep.applyAtCommit(new Step().push(Push.to(words[1], words[0]))));
            }
            case "schedule" -> context.timer(Timer.schedule(words[1], "k", Duration.ofHours(1), "id", "due"));
            case "cancel" -> seen = context.query("select lockstep.cancel_timer(?, 'k') as found", words[1]).get(0).get("found").toString();
            default -> plain.find(Draft.class, words[1]);
        }
        context.execute("insert into units_call (message, seen) values (?, ?)", text, seen);
        return HandlerResult.completed();
    }

    private void inFlush(Runnable action) {
        Draft draft = new Draft();
        draft.name = "new";
        draft.whenFlushed = action;
        plain.persist(draft);
    }

    private String openSession(String tenant) {
        TENANT.set(tenant);
        try {
            return tenants.unwrap(Session.class).getTenantIdentifier();
        } finally {
            TENANT.remove();
        }
    }

    private String replaceSetting(String value) throws SQLException {
        try (Connection connection = second.getConnection(); PreparedStatement query =
                connection.prepareStatement("select concat(current_setting('units.clerk', true)), set_config('units.clerk', ?, true)")) {
            query.setString(1, value);
            ResultSet row = query.executeQuery();
            row.next();
            return row.getString(1);
        }
    }
}
