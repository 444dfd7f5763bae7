package dev.lockstep.worker.units;

import dev.lockstep.till.Till;
import dev.lockstep.worker.spi.HandlerContext;
import dev.lockstep.worker.spi.HandlerDeployment;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.MessageHandler;
import dev.lockstep.worker.spi.QueueHandler;
import dev.lockstep.worker.spi.Subscribe;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import jakarta.persistence.LockModeType;
import jakarta.persistence.PersistenceContext;
import jakarta.persistence.Version;
import org.hibernate.Session;
import org.hibernate.context.spi.CurrentTenantIdentifierResolver;

/** Uses the feature of Hibernate that the first word of a message names. The second word is a name or a tenant. */
@ApplicationScoped
@QueueHandler(queue = UnitsHandler.QUEUE, group = "g", subscription = Subscribe.ALL, messagesPerTransaction = 16)
public class UnitsHandler implements MessageHandler<String> {
    public static final String QUEUE = "hibernate-units";
    private static final ThreadLocal<String> TENANT = new ThreadLocal<>();

    @PersistenceContext(unitName = "plain")
    private EntityManager plain;
    @PersistenceContext(unitName = "cached")
    private EntityManager cached;
    @PersistenceContext(unitName = "tenants")
    private EntityManager tenants;

    @ApplicationScoped
    public static class Handlers extends HandlerDeployment {
    }

    @Entity(name = "units_draft")
    public static class Draft {
        @Id
        String name;
        @Version
        int version;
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
    public HandlerResult onMessage(String text, HandlerContext context) {
        String[] words = text.split(" ");
        String seen = null;
        switch (words[0]) {
            case "entity", "bulk" -> Till.addCoin(cached, words[1], words[0].equals("bulk"));
            case "lock" -> plain.find(Draft.class, words[1], LockModeType.OPTIMISTIC_FORCE_INCREMENT);
            case "tenant" -> {
                TENANT.set(words[1]);
                seen = tenants.unwrap(Session.class).getTenantIdentifier();
                TENANT.remove();
            }
            default -> plain.find(Draft.class, words[1]);
        }
        context.execute("insert into units_call (message, seen) values (?, ?)", text, seen);
        return HandlerResult.completed();
    }
}
