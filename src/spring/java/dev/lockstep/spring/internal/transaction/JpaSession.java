package dev.lockstep.spring.internal.transaction;

import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityTransaction;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.orm.jpa.EntityManagerFactoryInfo;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** The entity manager of the current transaction. Hibernate is optional, so its public API is called by reflection. */
@NullMarked
public final class JpaSession {
    private static final boolean HAS_JPA = isPresent("org.springframework.orm.jpa.EntityManagerHolder")
        && isPresent("jakarta.persistence.EntityManager");
    private final EntityManager entities;

    private JpaSession(EntityManager entities) {
        this.entities = entities;
    }

    private static boolean isPresent(String type) {
        return ClassUtils.isPresent(type, JpaSession.class.getClassLoader());
    }

    /** Null unless JPA runs the current transaction on this data source. */
    public static @Nullable JpaSession on(DataSource database) {
        return find(database, true).orElse(null);
    }

    /** Whether the thread's entity manager for this data source has changes that no transaction would write, beyond the earlier ones. */
    static boolean hasUnwritableChanges(DataSource database, HibernateChanges earlier) {
        return finished(database).filter(session -> earlier.areExceededIn(session.entities.getDelegate())).isPresent();
    }

    static HibernateChanges unwritableChanges(DataSource database) {
        return finished(database).map(session -> HibernateChanges.in(session.entities.getDelegate())).orElse(HibernateChanges.NONE);
    }

    /** Drops such changes, as Spring does at a rollback. A later transaction of the same web request would write them. */
    static void dropUnwritableChanges(DataSource database) {
        finished(database).ifPresent(session -> session.entities.clear());
    }

    private static Optional<JpaSession> finished(DataSource database) {
        return on(database) == null ? find(database, false).filter(session -> session.entities.isOpen()) : Optional.empty();
    }

    private static Optional<JpaSession> find(DataSource database, boolean hasTransaction) {
        if (HAS_JPA) {
            for (Map.Entry<Object, Object> resource : TransactionSynchronizationManager.getResourceMap().entrySet()) {
                if (resource.getValue() instanceof EntityManagerHolder holder && hasEntityManager(holder)
                        && mayUse(resource.getKey(), database) && hasLocalTransaction(holder.getEntityManager()) == hasTransaction) {
                    return Optional.of(new JpaSession(holder.getEntityManager()));
                }
            }
        }
        return Optional.empty();
    }

    /** The holder of a shared {@code StatelessSession} has none, and only an exception tells. */
    static boolean hasEntityManager(EntityManagerHolder holder) {
        try {
            holder.getEntityManager();
            return true;
        } catch (IllegalStateException hasNone) {
            return false;
        }
    }

    private static boolean hasLocalTransaction(EntityManager entities) {
        try {
            return entities.getTransaction().isActive();
        } catch (IllegalStateException managedByJta) {
            return false;
        }
    }

    private static boolean mayUse(Object factory, DataSource database) {
        DataSource own = factory instanceof EntityManagerFactoryInfo info ? info.getDataSource() : null;
        return own == null || Objects.equals(TransactionSynchronizationManager.getResource(SqlPushes.targetOf(own)),
            TransactionSynchronizationManager.getResource(database));
    }

    /** Whether Hibernate has put off taking its connection, and still has none. False with another provider. */
    boolean isUnconnected() {
        return read(entities.getDelegate(), "getJdbcCoordinator").flatMap(jdbc -> read(jdbc, "getLogicalConnection"))
            .flatMap(connection -> read(connection, "isPhysicallyConnected")).filter(Boolean.FALSE::equals).isPresent();
    }

    private static Optional<Object> read(Object target, String getter) {
        return Optional.ofNullable(ClassUtils.getMethodIfAvailable(target.getClass(), getter))
            .map(method -> ReflectionUtils.invokeMethod(ClassUtils.getInterfaceMethodIfPossible(method, target.getClass()), target));
    }

    boolean isRollbackOnly() {
        return entities.getTransaction().getRollbackOnly();
    }

    void rollBack() {
        entities.getTransaction().rollback();
    }

    void setRollbackOnly() {
        entities.getTransaction().setRollbackOnly();
    }

    /**
     * Registers a check that Hibernate runs between its flush and its commit. An exception of the check rolls the transaction back.
     *
     * @return false with another provider
     */
    @SuppressWarnings("ReferenceEquality")
    boolean checkAfterFlush(Runnable check) {
        EntityTransaction transaction = entities.getTransaction();
        Method register = ReflectionUtils.findMethod(transaction.getClass(), "registerSynchronization", (Class<?>[]) null);
        if (register == null) {
            return false;
        }
        Object synchronization = Proxy.newProxyInstance(transaction.getClass().getClassLoader(), register.getParameterTypes(),
            (self, method, arguments) -> switch (method.getName()) {
                case "beforeCompletion" -> {
                    check.run();
                    yield null;
                }
                case "afterCompletion" -> null;
                case "equals" -> self == arguments[0];
                default -> method.invoke(check, arguments);
            });
        ReflectionUtils.invokeMethod(register, transaction, synchronization);
        return true;
    }

    /** Writes what a commit would write, which is nothing in Hibernate's flush mode {@code MANUAL}. */
    void flush() {
        if (read(entities.getDelegate(), "getHibernateFlushMode").filter(mode -> mode.toString().equals("MANUAL")).isEmpty()) {
            entities.flush();
        }
    }
}
