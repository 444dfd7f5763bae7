package dev.lockstep.spring.internal.transaction;

import dev.lockstep.client.internal.OwnTransactions;
import java.lang.reflect.Method;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.stream.Stream;
import org.aopalliance.aop.Advice;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.Advisor;
import org.springframework.aop.PointcutAdvisor;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.aspectj.AspectJAroundAdvice;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.StaticMethodMatcherPointcutAdvisor;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;

/**
 * Refuses a method with retry advice for the rest of a listener's call, once a timeout or a shutdown has rolled its transaction back. A
 * retry would commit, and so would the redelivered job. All other methods still run, so that the listener can save its progress.
 *
 * <p>The guard stands right behind each advice that may retry. A method has retry advice if it is annotated so, or if that advice calls
 * it again.
 */
@NullMarked
@SuppressWarnings("serial")
public final class RetryGuard extends StaticMethodMatcherPointcutAdvisor implements MethodInterceptor {
    /** The clones of an invocation, with which advice proceeds, share their attributes. */
    private static final String ROLLED_BACK = RetryGuard.class.getName();
    private static final List<String> ANNOTATIONS = List.of("org.springframework.resilience.annotation.Retryable",
        "org.springframework.retry.annotation.Retryable", "io.github.resilience4j.retry.annotation.Retry");

    private final PointcutAdvisor retrying;

    private RetryGuard(PointcutAdvisor retrying) {
        this.retrying = retrying;
    }

    /** Adds the guard to a proxy that needs it, also behind other proxies. */
    public static void addTo(@Nullable Object bean) {
        if (!(bean instanceof Advised proxy)) {
            return;
        }
        addTo(AopProxyUtils.getSingletonTarget(proxy));
        Advisor[] advisors = proxy.getAdvisors();
        for (int i = advisors.length - 1; i >= 0 && !proxy.isFrozen(); i--) {
            boolean isGuarded = i + 1 < advisors.length && advisors[i + 1] instanceof RetryGuard;
            if (!isGuarded && advisors[i] instanceof PointcutAdvisor matching && mayRetry(matching.getAdvice())) {
                proxy.addAdvisor(i + 1, new RetryGuard(matching));
            }
        }
    }

    /** Of Spring's own advice, only that for retries does. Any aspect or interceptor of the application may. */
    private static boolean mayRetry(Advice advice) {
        String type = advice.getClass().getName();
        return type.startsWith("org.springframework.") ? advice instanceof AspectJAroundAdvice || type.contains("Retry")
            : advice instanceof MethodInterceptor && !(advice instanceof RetryGuard || advice instanceof TransactionalAdvice);
    }

    @Override
    public boolean matches(Method method, Class<?> type) {
        return retrying.getPointcut().getMethodMatcher().matches(method, type);
    }

    @Override
    public Advice getAdvice() {
        return this;
    }

    @Override
    public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
        OwnTransactions call = OwnTransactions.ofThisThread().orElse(null);
        if (call == null) {
            return invocation.proceed();
        }
        ProxyMethodInvocation attempt = (ProxyMethodInvocation) invocation;
        if (call.isGivenUp()) {
            requireNotRefused(call, attempt);
            return attempt.proceed();
        }
        try {
            return attempt.proceed();
        } finally {
            if (call.hasLostTransaction()) {
                attempt.setUserAttribute(ROLLED_BACK, true);
                Called called = Called.by(attempt);
                if (called.isAnnotated()) {
                    call.refusedMethods().add(called);
                }
            }
        }
    }

    private static void requireNotRefused(OwnTransactions call, ProxyMethodInvocation attempt) {
        Called called = Called.by(attempt);
        if (attempt.getUserAttribute(ROLLED_BACK) != null) {
            call.refusedMethods().add(called);
        }
        if (call.refusedMethods().contains(called)) {
            // ends the advice's back-off, which may otherwise repeat for ever
            Thread.currentThread().interrupt();
            throw new CancellationException(called.type().getSimpleName() + "." + called.method().getName() + " is not called again: a"
                + " timeout or a shutdown has rolled its transaction back, and the job is redelivered");
        }
    }

    private record Called(Class<?> type, Method method) {
        static Called by(MethodInvocation invocation) {
            Object target = invocation.getThis();
            Class<?> type = target == null ? invocation.getMethod().getDeclaringClass() : AopUtils.getTargetClass(target);
            return new Called(type, AopUtils.getMostSpecificMethod(invocation.getMethod(), type));
        }

        boolean isAnnotated() {
            return Stream.of(method, type).map(element -> MergedAnnotations.from(element, SearchStrategy.TYPE_HIERARCHY))
                .anyMatch(found -> ANNOTATIONS.stream().anyMatch(found::isPresent));
        }
    }
}
