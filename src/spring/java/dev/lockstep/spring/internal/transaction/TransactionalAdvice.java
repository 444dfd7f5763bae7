package dev.lockstep.spring.internal.transaction;

import java.io.Serializable;
import java.util.Objects;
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
import org.springframework.transaction.interceptor.DefaultTransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.interceptor.TransactionInterceptor;
import org.springframework.transaction.support.AbstractTransactionStatus;

/**
 * Reports the start and the end of each {@code @Transactional} method, from inside its {@link TransactionInterceptor}. Spring itself
 * reports neither for a method that joins a transaction. A {@code TransactionTemplate} stays unseen.
 *
 * <p>This is serializable, as the proxy of a bean in an HTTP session must be.
 */
@NullMarked
public record TransactionalAdvice(TransactionInterceptor transactional) implements MethodInterceptor, Serializable {
    /** Adds the advice to a transactional proxy, such as a repository of Spring Data, also behind other proxies. */
    public static void addTo(@Nullable Object bean) {
        if (!(bean instanceof Advised proxy)) {
            return;
        }
        addTo(AopProxyUtils.getSingletonTarget(proxy));
        Advisor[] advisors = proxy.getAdvisors();
        for (int i = advisors.length - 1; i >= 0 && !proxy.isFrozen() && !(advisors[i].getAdvice() instanceof TransactionalAdvice); i--) {
            if (advisors[i] instanceof PointcutAdvisor matching && matching.getAdvice() instanceof TransactionInterceptor transactional) {
                proxy.addAdvisor(i + 1, new DefaultPointcutAdvisor(matching.getPointcut(), new TransactionalAdvice(transactional)));
            }
        }
    }

    @Override
    public @Nullable Object invoke(MethodInvocation call) throws Throwable {
        ImplicitIsolation.check(call.getMethod(), () -> attributeOf(call).getIsolationLevel());
        PushContext.MethodEnd afterCommit = PushContext.beginMethod();
        Object result;
        try {
            result = call.proceed();
        } catch (Throwable thrown) {
            CommitCheck.noteFailure(thrown);
            afterCommit.end(() -> attributeOf(call).rollbackOn(thrown) || hasAskedForRollback());
            throw thrown;
        }
        afterCommit.end(TransactionalAdvice::hasAskedForRollback);
        return result;
    }

    private TransactionAttribute attributeOf(MethodInvocation call) {
        Object target = call.getThis();
        TransactionAttribute asked = Objects.requireNonNull(transactional.getTransactionAttributeSource())
            .getTransactionAttribute(call.getMethod(), target == null ? null : AopUtils.getTargetClass(target));
        return Objects.requireNonNullElseGet(asked, DefaultTransactionAttribute::new);
    }

    /** The status's own {@code isRollbackOnly} would also report the failure of an earlier method. */
    private static boolean hasAskedForRollback() {
        return TransactionAspectSupport.currentTransactionStatus() instanceof AbstractTransactionStatus own && own.isLocalRollbackOnly();
    }
}
