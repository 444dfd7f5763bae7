package dev.lockstep.platform.database;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.PersistenceException;
import jakarta.persistence.Query;
import java.sql.SQLException;
import java.util.Objects;
import java.util.stream.Stream;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.jpa.HibernateHints;
import org.hibernate.query.TypedParameterValue;
import org.hibernate.type.CustomType;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Runs writes as native queries of JPA. */
@NullMarked
@ApplicationScoped
public class NativeQueryRepository extends PipelineRepository {
    private volatile @Nullable CustomType<NativeStatements.Values> valuesType;

    /**
     * Whether the current transaction is Lockstep's alone. In one that it shares with an application, the planner settings have to be
     * restored in the same round trip, which a native query cannot do.
     */
    public boolean fitsTransaction() {
        return !planner.isShared();
    }

    /**
     * Runs the statements and reads none of their results. A pipeline must have run before, which has made the planner settings.
     *
     * @throws DatabaseException if a statement fails; the transaction must then roll back
     */
    public void write(Pipeline writes) {
        try {
            writes.asNativeQueries().forEach(this::execute);
        } catch (PersistenceException e) {
            FullDisk.note(e);
            throw Stream.<Throwable>iterate(e, Objects::nonNull, Throwable::getCause).filter(SQLException.class::isInstance).findFirst()
                .<RuntimeException>map(cause -> new DatabaseException((SQLException) cause)).orElse(e);
        }
    }

    private void execute(NativeStatements statements) {
        Query query = entities.createNativeQuery(statements.withOneParameter());
        // otherwise Hibernate goes through all entities, for caches that none of them has
        query.setHint(HibernateHints.HINT_NATIVE_SPACES, "none");
        if (statements.hasParameters()) {
            query.setParameter(1, new TypedParameterValue<>(valuesType(), statements.values()));
        }
        if (statements.returnsRows()) {
            query.getResultList();
        } else {
            query.executeUpdate();
        }
    }

    private CustomType<NativeStatements.Values> valuesType() {
        CustomType<NativeStatements.Values> type = valuesType;
        if (type == null) {
            type = new CustomType<>(new NativeStatements.ValuesType(),
                entities.getEntityManagerFactory().unwrap(SessionFactoryImplementor.class).getTypeConfiguration());
            valuesType = type;
        }
        return type;
    }
}
