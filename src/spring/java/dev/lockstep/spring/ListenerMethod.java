package dev.lockstep.spring;

import dev.lockstep.client.TransactionalHandler.Transaction;
import dev.lockstep.step.Json;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.Message;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Objects;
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
final class ListenerMethod {
    private final Object bean;
    private final Method method;
    private final List<Type> parameters;
    private final PayloadConverter payloads;

    /** Throws an {@link IllegalArgumentException} if the method cannot be a listener. */
    ListenerMethod(Object bean, Class<?> type, Method declared, PayloadConverter payloads) {
        this.bean = bean;
        this.payloads = payloads;
        parameters = Stream.of(declared.getGenericParameterTypes()).map(one -> GenericTypeResolver.resolveType(one, type)).toList();
        Assert.isTrue(parameters.stream().filter(ListenerMethod::isPayload).count() <= 1,
            "it may take one payload, a Message and a Transaction, and nothing else");
        Assert.isTrue(!takesLists() || parameters.stream().filter(one -> one != Transaction.class).count() == 1,
            "beside a List<Message> it may take only a Transaction");
        Assert.isTrue(declared.getReturnType() == void.class || declared.getReturnType() == HandlerResult.class,
            "it must return void or a HandlerResult");
        Assert.isTrue(!AnnotatedElementUtils.hasAnnotation(declared, Async.class)
            && !AnnotatedElementUtils.hasAnnotation(type, Async.class),
            "with @Async it would run outside the transaction of its ack");
        Assert.isTrue(!AopUtils.isCglibProxy(bean) || !Modifier.isFinal(declared.getModifiers()),
            "it is final, so it would run on the proxy of its bean, whose fields are empty");
        method = AopUtils.selectInvocableMethod(declared, bean.getClass());
        ReflectionUtils.makeAccessible(method);
        AdviceGuard.install(bean);
    }

    /** {@link Json} if it takes any payload. */
    Type payloadType() {
        return parameters.stream().filter(ListenerMethod::isPayload).findFirst().orElse(Json.class);
    }

    private static boolean isPayload(Type parameter) {
        return parameter != Message.class && parameter != Transaction.class && !isList(parameter);
    }

    boolean takesLists() {
        return parameters.stream().anyMatch(ListenerMethod::isList);
    }

    private static boolean isList(Type parameter) {
        return parameter instanceof ParameterizedType list && list.getRawType() == List.class
            && list.getActualTypeArguments()[0] == Message.class;
    }

    /** There are several messages only if it {@link #takesLists}. */
    HandlerResult call(List<Message> messages, Transaction transaction) throws Exception {
        Message message = messages.get(0);
        @Nullable Object[] arguments = new Object[parameters.size()];
        for (int i = 0; i < arguments.length; i++) {
            Type type = parameters.get(i);
            try {
                arguments[i] = type == Message.class ? message : type == Transaction.class ? transaction
                    : isList(type) ? messages : payload(message, type);
            } catch (Exception e) {
                return HandlerResult.deadLetter("the payload cannot be read as " + type.getTypeName() + ": "
                    + PayloadConverters.describe(e));
            }
        }
        try {
            Object result = AdviceGuard.call(bean, method, arguments);
            return method.getReturnType() == void.class ? HandlerResult.completed()
                : (HandlerResult) Objects.requireNonNull(result, "the listener returned no result");
        } catch (Exception | Error e) {
            throw e;
        } catch (Throwable other) {
            throw new InvocationTargetException(other);
        }
    }

    private @Nullable Object payload(Message message, Type type) throws Exception {
        return type == Json.class ? Json.checked(message.payload()) : payloads.read(message.payload(), type);
    }
}
