package dev.lockstep.platform.database;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.FlushModeType;
import jakarta.persistence.PersistenceException;
import jakarta.persistence.Query;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.hibernate.jpa.HibernateHints;
import org.hibernate.query.TypedParameterValue;
import org.hibernate.type.StandardBasicTypes;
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
            throw Stream.<Throwable>iterate(e, Objects::nonNull, Throwable::getCause).filter(SQLException.class::isInstance).findFirst()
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
            query.setParameter(i + 1, !(values.get(i) instanceof SqlArray array) ? scalar(values.get(i), "text")
                : form.elements().get(i) ? scalar(array.elements()[0], array.type()) : array.elements());
        }
        if (statements.returnsRows()) {
            query.getResultList();
        } else {
            statements.countFirst(query.executeUpdate());
        }
    }

    /** A null gets the type of other values: with another type, the statement would be prepared again. */
    private static Object scalar(@Nullable Object value, String type) {
        if (value != null) {
            return value instanceof Instant ? value.toString() : value;
        }
        return switch (type) {
            case "bigint" -> new TypedParameterValue<>(StandardBasicTypes.LONG, null);
            case "boolean" -> new TypedParameterValue<>(StandardBasicTypes.BOOLEAN, null);
            case "uuid" -> new TypedParameterValue<>(StandardBasicTypes.UUID, null);
            default -> new TypedParameterValue<>(StandardBasicTypes.STRING, null);
        };
    }
}
