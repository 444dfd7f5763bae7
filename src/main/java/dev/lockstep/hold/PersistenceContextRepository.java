package dev.lockstep.hold;

import dev.lockstep.internal.HibernateSession;
import jakarta.persistence.EntityManager;
import jakarta.persistence.FlushModeType;
import jakarta.persistence.SynchronizationType;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.hibernate.Session;
import org.jspecify.annotations.NullMarked;

/** Finds what the persistence contexts of one transaction would keep after a flush and a clear. */
@NullMarked
final class PersistenceContextRepository {
    private final List<EntityManager> own;
    private final IdentityHashMap<EntityManager, Map<String, Object>> defaultProperties = new IdentityHashMap<>(2);

    /** @param own the contexts that Lockstep has opened */
    PersistenceContextRepository(List<EntityManager> own) {
        this.own = List.copyOf(own);
    }

    /** Returns the reason, for the log. */
    Optional<String> findObstacle(EntityManager context) {
        if (own.contains(context) && !mayHaveEntities(context)) {
            return Optional.empty();
        }
        HibernateSession session = new HibernateSession(context);
        if (!session.isHibernate()) {
            return Optional.of("a JPA provider other than Hibernate");
        }
        if (session.hasTenant()) {
            return Optional.of("a persistence context that belongs to one tenant");
        }
        if (session.hasSecondLevelCache()) {
            return Optional.of("a second-level cache");
        }
        if (session.needsCommit()) {
            return Optional.of("a filter, a fetch profile, or work that Hibernate leaves to the commit");
        }
        boolean isConfigured = !context.isJoinedToTransaction() || context.getFlushMode() != FlushModeType.AUTO || session.isReadOnly()
            || !context.getProperties().equals(defaultProperties.computeIfAbsent(context, PersistenceContextRepository::defaultsOf));
        return isConfigured ? Optional.of("a persistence context that the application has configured") : Optional.empty();
    }

    boolean mayHaveEntities(EntityManager context) {
        if (own.contains(context) && context instanceof Session session) {
            return session.getStatistics().getEntityCount() > 0;
        }
        return !new HibernateSession(context).isEmpty();
    }

    private static Map<String, Object> defaultsOf(EntityManager context) {
        try (EntityManager fresh = context.getEntityManagerFactory().createEntityManager(SynchronizationType.UNSYNCHRONIZED)) {
            return new HashMap<>(fresh.getProperties());
        }
    }
}
