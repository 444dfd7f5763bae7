package dev.lockstep.spring.internal.listener;

import dev.lockstep.spring.LockstepListener;
import dev.lockstep.spring.internal.KotlinDefaults;
import dev.lockstep.spring.internal.argument.ListenerArguments;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.Message;
import dev.lockstep.worker.spi.Mode;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.annotation.AnnotationMatchingPointcut;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Async;
import org.springframework.util.Assert;
import org.springframework.util.ReflectionUtils;

/** Calls a {@link LockstepListener} method through the proxy of its bean. */
@NullMarked
public final class ListenerMethod {
    private final Object bean;
    private final Method method;
    /** Null in regular mode. */
    private final @Nullable GuardedListener guarded;
    private final ListenerArguments parameters;

    /** Throws an {@link IllegalArgumentException} if the method cannot be a listener. */
    public ListenerMethod(Object bean, Class<?> type, Method declared, Mode mode, ListenerArguments parameters) {
        this.bean = bean;
        this.parameters = parameters;
        Assert.isTrue(declared.getReturnType() == void.class || declared.getReturnType() == HandlerResult.class,
            "it must return void or a HandlerResult");
        requireSynchronous(type, declared);
        Assert.isTrue(!AopUtils.isCglibProxy(bean) || !Modifier.isFinal(declared.getModifiers()),
            "it is final, so it would run on the proxy of its bean, whose fields are empty");
        method = AopUtils.selectInvocableMethod(declared, bean.getClass());
        ReflectionUtils.makeAccessible(method);
        guarded = mode == Mode.TRANSACTIONAL
            ? new GuardedListener(bean, method, new AnnotationMatchingPointcut(null, LockstepListener.class, true)) : null;
    }

    public static void requireSynchronous(Class<?> type, Method method) {
        Assert.isTrue(!AnnotatedElementUtils.hasAnnotation(method, Async.class) && !AnnotatedElementUtils.hasAnnotation(type, Async.class),
            "with @Async its message would be acked before it has run. Remove that, and raise its concurrency");
    }

    public ListenerArguments parameters() {
        return parameters;
    }

    /** Takes the same as {@link ListenerArguments#resolve}. */
    public HandlerResult call(List<Message> messages, Object context) throws Exception {
        if (!parameters.fitOneCall(messages)) {
            // the consumer repeats a batch one message at a time, and counts no attempt
            return HandlerResult.abandon("each message needs a call of its own");
        }
        @Nullable Object[] arguments;
        try {
            arguments = parameters.resolve(messages, context);
        } catch (IllegalArgumentException unreadable) {
            return HandlerResult.deadLetter(String.valueOf(unreadable.getMessage()));
        }
        try {
            Object result = guarded != null ? guarded.call(arguments) : KotlinDefaults.invoke(bean, method, arguments);
            return method.getReturnType() == void.class ? HandlerResult.completed()
                : (HandlerResult) Objects.requireNonNull(result, "the listener returned no result");
        } catch (Exception | Error e) {
            throw e;
        } catch (Throwable other) {
            throw new InvocationTargetException(other);
        }
    }
}
