package dev.lockstep.spring.internal.jms;

import dev.lockstep.spring.internal.listener.AdviceGuard;
import dev.lockstep.spring.internal.listener.GuardedListener;
import java.lang.reflect.Method;
import java.util.Optional;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.NameMatchMethodPointcut;
import org.springframework.jms.config.JmsListenerEndpoint;
import org.springframework.jms.config.MethodJmsListenerEndpoint;
import org.springframework.util.ClassUtils;

/** The method of a {@code @JmsListener}. Spring calls it, so the {@link GuardedListener} stands behind a proxy in place of its bean. */
@NullMarked
final class JmsMethod {
    private final Object bean;
    private final Method method;
    /** Null unless the listener runs in our transactions. */
    private volatile @Nullable GuardedListener guarded;

    private JmsMethod(Object bean, Method method) {
        this.bean = bean;
        this.method = method;
    }

    /** Call this before the endpoint gets its container. Empty if its listener is no method. */
    static Optional<JmsMethod> of(JmsListenerEndpoint endpoint) {
        if (!(endpoint instanceof MethodJmsListenerEndpoint annotated) || annotated.getBean() == null || annotated.getMethod() == null) {
            return Optional.empty();
        }
        JmsMethod listener = new JmsMethod(annotated.getBean(), annotated.getMethod());
        if (AopUtils.isAopProxy(listener.bean)) {
            annotated.setBean(listener.proxy());
        }
        return Optional.of(listener);
    }

    private Object proxy() {
        ProxyFactory proxy = new ProxyFactory();
        if (AopUtils.isJdkDynamicProxy(bean)) {
            proxy.setInterfaces(AopProxyUtils.proxiedUserInterfaces(bean));
        }
        proxy.setProxyTargetClass(AopUtils.isCglibProxy(bean));
        proxy.setTarget(bean);
        proxy.addAdvice((MethodInterceptor) call -> {
            GuardedListener listener = guarded;
            return listener == null || AdviceGuard.current() == null ? call.proceed() : listener.call(call.getArguments());
        });
        return proxy.getProxy(bean.getClass().getClassLoader());
    }

    /** Throws an {@link IllegalArgumentException} if the advice of the bean cannot be read. */
    void guard() {
        guarded = new GuardedListener(bean, method, new NameMatchMethodPointcut().addMethodName(method.getName()));
    }

    Object bean() {
        return bean;
    }

    Class<?> type() {
        return AopProxyUtils.ultimateTargetClass(bean);
    }

    Method method() {
        return AopUtils.getMostSpecificMethod(method, type());
    }

    String name() {
        return ClassUtils.getUserClass(type()).getSimpleName() + "." + method.getName();
    }
}
