package dev.lockstep.spring.internal.transaction;

import javax.sql.DataSource;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.NullMarked;

/** The JPA changes after a commit, which nothing writes. Each event listener answers only for its own. */
@NullMarked
final class LateEntities {
    private static final Log LOG = LogFactory.getLog(LateEntities.class);
    /** An import that publishes an event for each of its entities would otherwise take quadratic time, even if it never pushes. */
    private static final int MOST_VISITS_WITHOUT_PUSH = 50_000;

    private final DataSource database;
    private HibernateChanges ofOthers = HibernateChanges.NONE;
    private int visits;

    LateEntities(DataSource database) {
        this.database = database;
    }

    /** Called where an event listener begins or ends. */
    void attributeToOthers() {
        if (visits < MOST_VISITS_WITHOUT_PUSH) {
            ofOthers = JpaSession.unwritableChanges(database);
            visits += ofOthers.cost();
        }
    }

    /** Whether the running listener or callback has changed an entity. Only a push asks. */
    boolean areChanged() {
        visits = 0;
        return JpaSession.hasUnwritableChanges(database, ofOthers);
    }

    void dropIfChanged() {
        if (areChanged()) {
            JpaSession.dropUnwritableChanges(database);
            ofOthers = HibernateChanges.NONE;
        }
    }

    /** For changes that have followed a push. */
    void warnIfChanged() {
        if (areChanged()) {
            LOG.warn("An event listener or a callback has pushed after its transaction, and holds JPA changes that it cannot write."
                + " The message is stored without them. Use @Transactional(propagation = REQUIRES_NEW)");
        }
    }
}
