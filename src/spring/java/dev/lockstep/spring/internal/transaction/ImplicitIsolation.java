package dev.lockstep.spring.internal.transaction;

import java.lang.reflect.Method;
import java.sql.Connection;
import java.util.Objects;
import java.util.function.IntSupplier;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Fails the transaction of a listener that has declared none, if a {@code @Transactional} method joins it and asks for a stricter
 * isolation.
 */
@NullMarked
public final class ImplicitIsolation implements TransactionSynchronization {
    /** Not found among the synchronizations, because another manager's transaction hides those from a method that joins this one. */
    private static final ThreadLocal<@Nullable ImplicitIsolation> CURRENT = new ThreadLocal<>();

    private final TransactionDefinition definition;
    private final DataSource database;
    private final boolean isImplicit;
    private @Nullable Object connection;
    private int wanted = TransactionDefinition.ISOLATION_DEFAULT;
    private @Nullable IllegalStateException refusal;

    /** @param isImplicit if not, the transaction is left alone */
    public ImplicitIsolation(TransactionDefinition definition, DataSource database, boolean isImplicit) {
        this.definition = definition;
        this.database = database;
        this.isImplicit = isImplicit;
    }

    /** Called at the start of each {@code @Transactional} method. The level is asked for only under a watched transaction. */
    static void check(Method method, IntSupplier level) {
        ImplicitIsolation current = CURRENT.get();
        if (current != null) {
            current.require(level.getAsInt(), method);
        }
    }

    /** Watches the transaction that has just begun, until it ends. */
    public void watch() {
        if (isImplicit) {
            TransactionSynchronizationManager.registerSynchronization(this);
            connection = TransactionSynchronizationManager.getResource(database);
            CURRENT.set(this);
        }
    }

    private void require(int level, Method method) {
        if (level <= Math.max(definition.getIsolationLevel(), TransactionDefinition.ISOLATION_READ_COMMITTED)
                || ThreadTransactions.holderOf(TransactionAspectSupport.currentTransactionStatus())
                    .filter(joined -> joined.equals(connection)).isEmpty()
                // the pool or the database may have a stricter default
                || level <= Objects.requireNonNull(new JdbcTemplate(database).execute(Connection::getTransactionIsolation))) {
            return;
        }
        String name = nameOf(level);
        wanted = Math.max(wanted, level);
        refusal = new IllegalStateException(method.getDeclaringClass().getSimpleName() + "." + method.getName() + " asks for " + name
            + ", but has joined the weaker transaction of the listener " + definition.getName() + ". The next calls get that level. To"
            + " have it from the start, give the listener @Transactional(isolation = " + name + ")");
        throw refusal;
    }

    /** For a level above READ COMMITTED. */
    public static String nameOf(int level) {
        return level == TransactionDefinition.ISOLATION_SERIALIZABLE ? "SERIALIZABLE" : "REPEATABLE_READ";
    }

    /** The strictest level that was refused, or else the default. */
    public int wanted() {
        return wanted;
    }

    /** Throws the refusal again, because the listener may have caught it. */
    public void requireKept() {
        if (refusal != null) {
            throw refusal;
        }
    }

    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    public void afterCommit() {
        CURRENT.remove();
    }

    @Override
    public void afterCompletion(int status) {
        CURRENT.remove();
    }
}
