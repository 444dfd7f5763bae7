package dev.lockstep.spring;

import dev.lockstep.client.TransactionalHandler;
import dev.lockstep.step.Json;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.Message;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.GenericTypeResolver;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Async;
import org.springframework.util.Assert;
import org.springframework.util.ReflectionUtils;

/** Calls a {@link LockstepListener} method through the proxy of its bean. */
@NullMarked
final class ListenerMethod implements TransactionalHandler {
    private final Object bean;
    private final Method method;
    private final List<Type> parameters;
    private final PayloadConverter payloads;

    /** Throws an {@link IllegalArgumentException} if the method cannot be a listener. */
    ListenerMethod(Object bean, Class<?> type, Method declared, PayloadConverter payloads) {
        this.bean = bean;
        this.payloads = payloads;
        parameters = Stream.of(declared.getGenericParameterTypes()).map(one -> GenericTypeResolver.resolveType(one, type)).toList();
        Assert.isTrue(parameters.stream().filter(one -> one != Message.class && one != Transaction.class).count() <= 1,
            "it may take one payload, a Message and a Transaction, and nothing else");
        Assert.isTrue(declared.getReturnType() == void.class || declared.getReturnType() == HandlerResult.class,
            "it must return void or a HandlerResult");
        Assert.isTrue(!AnnotatedElementUtils.hasAnnotation(declared, Async.class)
            && !AnnotatedElementUtils.hasAnnotation(type, Async.class),
            "with @Async it would run outside the transaction of its ack");
        Assert.isTrue(!AopUtils.isCglibProxy(bean) || !Modifier.isFinal(declared.getModifiers()),
            "it is final, so it would run on the proxy of its bean, whose fields are empty");
        method = AopUtils.selectInvocableMethod(declared, bean.getClass());
        ReflectionUtils.makeAccessible(method);
    }

    @Override
    public HandlerResult onMessage(Message message, Transaction transaction) throws Exception {
        @Nullable Object[] arguments = new Object[parameters.size()];
        for (int i = 0; i < arguments.length; i++) {
            Type type = parameters.get(i);
            try {
                arguments[i] = type == Message.class ? message : type == Transaction.class ? transaction : payload(message, type);
            } catch (Exception e) {
                return HandlerResult.deadLetter("the payload cannot be read as " + type.getTypeName() + ": " + e.getMessage());
            }
        }
        try {
            Object result = method.invoke(bean, arguments);
            return method.getReturnType() == void.class ? HandlerResult.completed() : (HandlerResult) result;
        } catch (InvocationTargetException e) {
            if (e.getTargetException() instanceof Error error) {
                throw error;
            }
            throw e.getTargetException() instanceof Exception thrown ? thrown : e;
        }
    }

    private @Nullable Object payload(Message message, Type type) throws Exception {
        return type == Json.class ? Json.checked(message.payload()) : payloads.read(message.payload(), type);
    }
}
