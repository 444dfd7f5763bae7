package dev.lockstep.spring.internal.listener;

import java.lang.reflect.Method;
import java.util.Objects;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.Advisor;
import org.springframework.aop.Pointcut;
import org.springframework.aop.PointcutAdvisor;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.scope.ScopedObject;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.transaction.interceptor.TransactionInterceptor;

/**
 * Calls a listener method with the advice of its bean, and with the {@link AdviceGuard} between the two. It builds a proxy of its own with
 * the same target and advice, so the application's bean is not changed.
 */
@NullMarked
public final class GuardedListener {
    private static final String ATTRIBUTE = AdviceGuard.class.getName();
    private static final MethodInterceptor INNERMOST = call -> {
        AdviceGuard guard = guardOf(call);
        return guard == null ? call.proceed() : guard.enter(call);
    };

    private final Method method;
    private final Pointcut listeners;
    private final Object callee;

    /** Throws an {@link IllegalArgumentException} if the advice of the bean cannot be read. */
    public GuardedListener(Object bean, Method method, Pointcut listeners) {
        this.method = method;
        this.listeners = listeners;
        this.callee = bean instanceof ScopedObject ? bean : guarded(bean);
    }

    public @Nullable Object call(@Nullable Object[] arguments) throws Throwable {
        Object proxy = callee instanceof ScopedObject scoped ? guarded(scoped.getTargetObject()) : callee;
        return Objects.requireNonNull(AdviceGuard.current()).invoke(proxy, method, arguments);
    }

    private Object guarded(Object bean) {
        if (!AopUtils.isAopProxy(bean)) {
            return bean;
        }
        if (!(bean instanceof Advised original)) {
            throw new IllegalArgumentException("its bean is an opaque proxy, whose advice could commit the work of a failed call. Move the"
                + " method to another bean");
        }
        ProxyFactory copy = new ProxyFactory(original.getProxiedInterfaces());
        copy.setProxyTargetClass(AopUtils.isCglibProxy(bean));
        copy.setExposeProxy(original.isExposeProxy());
        copy.setPreFiltered(original.isPreFiltered());
        copy.addAdvisor(onListeners(this::attachGuard));
        for (Advisor advisor : original.getAdvisors()) {
            copy.addAdvisor(skippedInReplays(advisor));
        }
        Object target = AopProxyUtils.getSingletonTarget(bean);
        if (target != null && AopUtils.isAopProxy(target)) {
            copy.setTarget(guarded(target));
        } else {
            copy.setTargetSource(original.getTargetSource());
            copy.addAdvisor(onListeners(INNERMOST));
        }
        return copy.getProxy(bean.getClass().getClassLoader());
    }

    /** A replayed exception has no work to undo, but {@code @Transactional} would mark the new transaction as rollback-only. */
    private static Advisor skippedInReplays(Advisor advisor) {
        if (!(advisor instanceof PointcutAdvisor matching && advisor.getAdvice() instanceof TransactionInterceptor transactional)) {
            return advisor;
        }
        return new DefaultPointcutAdvisor(matching.getPointcut(), (MethodInterceptor) call -> {
            AdviceGuard guard = guardOf(call);
            return guard != null && guard.isReplaying() ? call.proceed() : transactional.invoke(call);
        });
    }

    /** An attribute of the invocation, unlike a thread-local, goes along if advice moves the call to another thread. */
    private @Nullable Object attachGuard(MethodInvocation call) throws Throwable {
        if (call.getMethod().getName().equals(method.getName())) {
            ((ProxyMethodInvocation) call).setUserAttribute(ATTRIBUTE, AdviceGuard.current());
        }
        return call.proceed();
    }

    private static @Nullable AdviceGuard guardOf(MethodInvocation call) {
        return (AdviceGuard) ((ProxyMethodInvocation) call).getUserAttribute(ATTRIBUTE);
    }

    private Advisor onListeners(MethodInterceptor advice) {
        return new DefaultPointcutAdvisor(listeners, advice);
    }
}
