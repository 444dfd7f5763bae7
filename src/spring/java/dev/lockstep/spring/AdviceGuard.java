package dev.lockstep.spring;

import dev.lockstep.worker.spi.HandlerResult;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.Advisor;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.scope.ScopedObject;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.annotation.AnnotationMatchingPointcut;

/**
 * One call of a listener through the proxy of its bean. Advice may repeat the method or hide its failure, and the transaction would still
 * hold the work of the failed call. So the method runs once, and its own failure counts.
 */
@NullMarked
final class AdviceGuard {
    private static final Log LOG = LogFactory.getLog(AdviceGuard.class);
    private static final ThreadLocal<@Nullable AdviceGuard> CURRENT = new ThreadLocal<>();
    private static final Set<Method> WARNED = ConcurrentHashMap.newKeySet();
    private static final String ATTRIBUTE = AdviceGuard.class.getName();
    private static final Advisor OUTERMOST = advisor(AdviceGuard::mark);
    private static final Advisor INNERMOST = advisor(call ->
        ((ProxyMethodInvocation) call).getUserAttribute(ATTRIBUTE) instanceof AdviceGuard guard ? guard.enter(call) : call.proceed());

    private final Method method;
    private final Thread thread = Thread.currentThread();
    private boolean hasBegun;
    private boolean isInside;
    private @Nullable Object result;
    private volatile @Nullable Throwable failure;

    private AdviceGuard(Method method) {
        this.method = method;
    }

    private static Advisor advisor(MethodInterceptor advice) {
        return new DefaultPointcutAdvisor(new AnnotationMatchingPointcut(null, LockstepListener.class, true), advice);
    }

    /** Puts the guard before and behind the advice of a bean. Throws an {@link IllegalArgumentException} if it cannot. */
    static void install(Object bean) {
        Object proxy = bean;
        while (AopUtils.isAopProxy(AopProxyUtils.getSingletonTarget(proxy))) {
            proxy = Objects.requireNonNull(AopProxyUtils.getSingletonTarget(proxy));
        }
        if (!AopUtils.isAopProxy(proxy) || proxy instanceof ScopedObject) {
            return;
        }
        if (!(proxy instanceof Advised advised) || advised.isFrozen()) {
            throw new IllegalArgumentException("its bean is a frozen or opaque proxy, whose advice could commit the work of a failed call."
                + " Move the method to another bean");
        }
        synchronized (proxy) {
            if (advised.indexOf(INNERMOST) < 0) {
                advised.addAdvisor(0, OUTERMOST);
                advised.addAdvisor(INNERMOST);
            }
        }
    }

    /** Returns what the advice has returned, unless that would commit after a call that has failed. */
    static @Nullable Object call(Object bean, Method method, @Nullable Object[] arguments) throws Throwable {
        Object callee = bean;
        if (bean instanceof ScopedObject scoped) {
            callee = scoped.getTargetObject();
            install(callee);
        }
        AdviceGuard guard = new AdviceGuard(method);
        CURRENT.set(guard);
        try {
            return guard.judge(method.invoke(callee, arguments));
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        } finally {
            CURRENT.remove();
        }
    }

    /** The mark goes along if advice takes the call to another thread. Calls that the listener makes itself get none. */
    private static @Nullable Object mark(MethodInvocation call) throws Throwable {
        AdviceGuard guard = CURRENT.get();
        if (guard != null && !guard.isInside && call.getMethod().getName().equals(guard.method.getName())) {
            ((ProxyMethodInvocation) call).setUserAttribute(ATTRIBUTE, guard);
        }
        return call.proceed();
    }

    private @Nullable Object enter(MethodInvocation call) throws Throwable {
        if (!Thread.currentThread().equals(thread)) {
            IllegalStateException outside = new IllegalStateException("advice calls the listener " + method.getName()
                + " in another thread, where it would run outside the transaction of its ack");
            failure = outside;
            throw outside;
        }
        if (hasBegun) {
            if (WARNED.add(method)) {
                LOG.warn("Advice such as @Retryable repeats " + method + " in one transaction. The method is not called again before"
                    + " that has rolled back. The queue's retryLimit says how often it is tried, so remove the advice");
            }
            // a success ends the repetitions at once
            return method.getReturnType() == void.class ? null : HandlerResult.completed();
        }
        hasBegun = true;
        isInside = true;
        try {
            result = call.proceed();
            return result;
        } catch (Throwable e) {
            failure = e;
            throw e;
        } finally {
            isInside = false;
        }
    }

    private @Nullable Object judge(@Nullable Object advised) throws Throwable {
        if (advised instanceof HandlerResult chosen && chosen.kind() != HandlerResult.Kind.COMPLETED) {
            return advised;
        }
        Throwable hidden = failure;
        if (hidden != null) {
            throw hidden;
        }
        return hasBegun ? result : advised;
    }
}
