package dev.lockstep.platform.database;

import dev.lockstep.platform.error.Causes;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.FlushModeType;
import jakarta.persistence.PersistenceException;
import jakarta.persistence.Query;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.hibernate.jpa.HibernateHints;
import org.hibernate.query.CommonQueryContract;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Runs writes as native queries of JPA. Instants are sent as texts, so the statements must cast them. */
@NullMarked
@ApplicationScoped
public class NativeQueryRepository extends PipelineRepository {
    /**
     * Runs the statements as one query. Only a statement that returns rows needs a query of its own. No rows are read, and JPA tells only
     * the count of the first statement. A pipeline must have run before, with no SQL of an application since.
     *
     * @throws DatabaseException if a statement fails; the transaction must then roll back
     */
    public void write(Pipeline writes) {
        try {
            writes.asQueries(planner).forEach(this::execute);
        } catch (PersistenceException e) {
            FullDisk.note(e);
            throw Causes.of(e).filter(SQLException.class::isInstance).findFirst()
                .<RuntimeException>map(cause -> new DatabaseException((SQLException) cause)).orElse(e);
        }
    }

    private void execute(Pipeline statements) {
        SingleRow form = statements.form();
        // they concern no entity, so Hibernate need neither flush any, nor go through all for their caches
        Query query = unguarded.createNativeQuery(form.sql()).setFlushMode(FlushModeType.COMMIT)
            .setHint(HibernateHints.HINT_NATIVE_SPACES, "none");
        List<Object> values = statements.parameters();
        for (int i = 0; i < values.size(); i++) {
            if (!(values.get(i) instanceof SqlArray array)) {
                setScalar(query, i + 1, values.get(i), "text");
            } else if (form.elements().get(i)) {
                setScalar(query, i + 1, array.elements()[0], array.type());
            } else {
                query.setParameter(i + 1, array.elements());
            }
        }
        if (statements.returnsRows()) {
            query.getResultList();
        } else {
            statements.countFirst(query.executeUpdate());
        }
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
