package dev.lockstep.platform.database;

import dev.lockstep.internal.Causes;
import jakarta.persistence.EntityManager;
import jakarta.persistence.FlushModeType;
import jakarta.persistence.PersistenceException;
import jakarta.persistence.Query;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.hibernate.jpa.HibernateHints;
import org.hibernate.query.CommonQueryContract;
import org.hibernate.query.NativeQuery;
import org.hibernate.type.StandardBasicTypes;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Runs writes as native queries of JPA. Instants are sent as texts, so the statements must cast them. */
@NullMarked
final class NativeQueryRepository {
    private NativeQueryRepository() {
    }

    /** Runs one of {@link Pipeline#asQueries}. */
    static void update(EntityManager entities, Pipeline statements) {
        try {
            Query query = query(entities, statements.form(), statements.parameters());
            if (statements.returnsRows()) {
                query.getResultList();
            } else {
                statements.countFirst(query.executeUpdate());
            }
        } catch (PersistenceException e) {
            throw translated(e);
        }
    }

    /** Runs one of {@link Pipeline#asRoundTrips} that has a write. */
    static void select(EntityManager entities, Pipeline statements) {
        try {
            NativeQuery<?> query = query(entities, statements.union(), statements.parameters()).unwrap(NativeQuery.class);
            // otherwise Hibernate works the types out for each execution
            List<?> rows = query.addScalar("part", StandardBasicTypes.INTEGER).addScalar("value", StandardBasicTypes.STRING)
                .getResultList();
            statements.takeUnion(rows.stream().map(Object[].class::cast).toList());
        } catch (PersistenceException e) {
            throw translated(e);
        }
    }

    private static RuntimeException translated(PersistenceException e) {
        return Causes.of(e).filter(SQLException.class::isInstance).findFirst()
            .<RuntimeException>map(cause -> new DatabaseException((SQLException) cause)).orElse(e);
    }

    private static Query query(EntityManager entities, SingleRow form, List<Object> values) {
        // they concern no entity, so Hibernate need neither flush any, nor go through all for their caches
        Query query = entities.createNativeQuery(form.sql()).setFlushMode(FlushModeType.COMMIT)
            .setHint(HibernateHints.HINT_NATIVE_SPACES, "none");
        for (int i = 0; i < values.size(); i++) {
            if (!(values.get(i) instanceof SqlArray array)) {
                setScalar(query, i + 1, values.get(i), "text");
            } else if (form.elements().get(i)) {
                setScalar(query, i + 1, array.elements()[0], array.type());
            } else {
                query.setParameter(i + 1, array.elements());
            }
        }
        return query;
    }

    /** A null gets the type of other values: with another type, the statement would be prepared again. */
    private static void setScalar(Query query, int position, @Nullable Object value, String type) {
        if (value != null) {
            query.setParameter(position, value instanceof Instant ? value.toString() : value);
            return;
        }
        Class<?> ofNull = switch (type) {
            case "bigint" -> Long.class;
            case "boolean" -> Boolean.class;
            case "uuid" -> UUID.class;
            default -> String.class;
        };
        query.unwrap(CommonQueryContract.class).setParameter(position, null, ofNull);
    }
}
