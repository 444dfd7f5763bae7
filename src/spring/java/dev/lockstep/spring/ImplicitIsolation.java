package dev.lockstep.spring;

import java.io.Serializable;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.util.Objects;
import javax.sql.DataSource;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.Advisor;
import org.springframework.aop.PointcutAdvisor;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.interceptor.TransactionInterceptor;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Fails the transaction of a listener that has declared none, if a {@code @Transactional} method joins it and asks for a stricter
 * isolation. Spring reports no join, so advice inside the method's {@link TransactionInterceptor} looks. A {@code TransactionTemplate}
 * stays unseen.
 */
@NullMarked
final class ImplicitIsolation implements TransactionSynchronization {
    /** Not found among the synchronizations, because another manager's transaction hides those from a method that joins this one. */
    private static final ThreadLocal<@Nullable ImplicitIsolation> CURRENT = new ThreadLocal<>();

    /** Serializable, as the proxy of a bean in an HTTP session must be. */
    private record Check(TransactionInterceptor transactional) implements MethodInterceptor, Serializable {
        @Override
        public @Nullable Object invoke(MethodInvocation call) throws Throwable {
            ImplicitIsolation current = CURRENT.get();
            if (current != null) {
                Object target = call.getThis();
                TransactionAttribute asked = Objects.requireNonNull(transactional.getTransactionAttributeSource())
                    .getTransactionAttribute(call.getMethod(), target == null ? null : AopUtils.getTargetClass(target));
                current.require(asked == null ? TransactionDefinition.ISOLATION_DEFAULT : asked.getIsolationLevel(), call.getMethod());
            }
            try {
                return call.proceed();
            } catch (Throwable thrown) {
                CommitCheck.noteFailure(thrown);
                throw thrown;
            }
        }
    }

    private final TransactionDefinition definition;
    private final DataSource database;
    private final boolean isImplicit;
    private @Nullable Object connection;
    private int wanted = TransactionDefinition.ISOLATION_DEFAULT;
    private @Nullable IllegalStateException refusal;

    /** @param isImplicit if not, the transaction is left alone */
    ImplicitIsolation(TransactionDefinition definition, DataSource database, boolean isImplicit) {
        this.definition = definition;
        this.database = database;
        this.isImplicit = isImplicit;
    }

    /** Adds the advice to a transactional proxy, such as a repository of Spring Data, also behind other proxies. */
    static void advise(@Nullable Object bean) {
        if (!(bean instanceof Advised proxy)) {
            return;
        }
        advise(AopProxyUtils.getSingletonTarget(proxy));
        Advisor[] advisors = proxy.getAdvisors();
        for (int i = advisors.length - 1; i >= 0 && !proxy.isFrozen() && !(advisors[i].getAdvice() instanceof Check); i--) {
            if (advisors[i] instanceof PointcutAdvisor matching && matching.getAdvice() instanceof TransactionInterceptor transactional) {
                proxy.addAdvisor(i + 1, new DefaultPointcutAdvisor(matching.getPointcut(), new Check(transactional)));
            }
        }
    }

    /** Watches the transaction that has just begun, until it ends. */
    void watch() {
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
        String name = level == TransactionDefinition.ISOLATION_SERIALIZABLE ? "SERIALIZABLE" : "REPEATABLE_READ";
        wanted = Math.max(wanted, level);
        refusal = new IllegalStateException(method.getDeclaringClass().getSimpleName() + "." + method.getName() + " asks for " + name
            + ", but has joined the weaker transaction of the listener " + definition.getName() + ". The next calls get that level. To"
            + " have it from the start, give the listener @Transactional(isolation = " + name + ")");
        throw refusal;
    }

    /** The strictest level that was refused, or else the default. */
    int wanted() {
        return wanted;
    }

    /** Throws the refusal again, because the listener may have caught it. */
    void requireKept() {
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
