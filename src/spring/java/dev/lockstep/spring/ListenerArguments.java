package dev.lockstep.spring;

import dev.lockstep.client.StepHandler.Delivery;
import dev.lockstep.client.TransactionalHandler.Transaction;
import dev.lockstep.step.Json;
import dev.lockstep.worker.spi.Message;
import dev.lockstep.worker.spi.Mode;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.core.GenericTypeResolver;
import org.springframework.core.MethodParameter;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedMethod;
import org.springframework.util.Assert;

/** Resolves the arguments of a {@link LockstepListener} method from its messages. */
@NullMarked
final class ListenerArguments {
    private static final ResolvableType MESSAGES = ResolvableType.forClassWithGenerics(List.class, Message.class);

    private final PayloadConverter payloads;
    private final List<Resolver> resolvers = new ArrayList<>();
    private @Nullable Type payloadType;
    /** Set if the payload parameter is a list that collects the payloads of a batch. */
    private @Nullable Type elementType;
    private boolean takesMessages;
    private boolean needsSingleMessage;

    private interface Resolver {
        @Nullable Object resolve(List<Message> messages, Object context);
    }

    /**
     * Throws an {@link IllegalArgumentException} if a listener cannot have these parameters.
     *
     * @param hasBatchSize whether {@code messagesPerTransaction} is set
     */
    ListenerArguments(Class<?> bean, Method method, Mode mode, boolean hasBatchSize, PayloadConverter payloads,
                      AttributeResolver attributes) {
        this.payloads = payloads;
        for (MethodParameter parameter : new AnnotatedMethod(method).getMethodParameters()) {
            Function<Message, @Nullable Object> header = HeaderParameter.readerOf(parameter, attributes);
            needsSingleMessage |= header != null;
            resolvers.add(header != null ? (messages, context) -> header.apply(messages.get(0))
                : resolverOf(GenericTypeResolver.resolveType(parameter.getGenericParameterType(), bean), mode));
        }
        Assert.isTrue(!takesMessages || payloadType == null && !needsSingleMessage,
            "beside a List<Message> it may take only a Transaction");
        if (hasBatchSize && payloadType instanceof ParameterizedType list
                && (list.getRawType() == List.class || list.getRawType() == Collection.class)) {
            elementType = list.getActualTypeArguments()[0];
        }
    }

    private Resolver resolverOf(Type type, Mode mode) {
        if (type == Transaction.class || type == Delivery.class) {
            Assert.isTrue((type == Delivery.class) == (mode == Mode.REGULAR),
                "a listener takes a Transaction in transactional mode, and a StepHandler.Delivery in regular mode");
            return (messages, context) -> context;
        }
        if (type == Message.class) {
            needsSingleMessage = true;
            return (messages, context) -> messages.get(0);
        }
        if (MESSAGES.getType().equals(type)) {
            Assert.isTrue(mode != Mode.REGULAR, "in regular mode it gets one message at a time, not a List<Message>");
            takesMessages = true;
            return (messages, context) -> messages;
        }
        Assert.isNull(payloadType, "it may take one payload, @Header parameters, a Message and a Transaction, and nothing else");
        payloadType = type;
        return (messages, context) -> elementType == null ? read(messages.get(0), type) : readBatch(messages, type, elementType);
    }

    /** {@link Json} if it takes any payload. */
    Type payloadType() {
        return Objects.requireNonNullElse(payloadType, Json.class);
    }

    /** Whether one call can handle several messages. */
    boolean takesBatches() {
        return takesMessages || elementType != null && !needsSingleMessage;
    }

    /** A payload that is itself the list needs a call of its own. */
    boolean fitOneCall(List<Message> messages) {
        return elementType == null || messages.size() == 1 || messages.stream().noneMatch(this::isWholeList);
    }

    /**
     * Throws an {@link IllegalArgumentException} if a message does not fit the parameters.
     *
     * @param context the {@link Transaction} or the {@link Delivery}
     */
    @Nullable Object[] resolve(List<Message> messages, Object context) {
        @Nullable Object[] arguments = new Object[resolvers.size()];
        for (int i = 0; i < arguments.length; i++) {
            arguments[i] = resolvers.get(i).resolve(messages, context);
        }
        return arguments;
    }

    private @Nullable Object readBatch(List<Message> messages, Type list, Type element) {
        if (isWholeList(messages.get(0))) {
            return read(messages.get(0), list);
        }
        List<@Nullable Object> batch = new ArrayList<>();
        messages.forEach(message -> batch.add(read(message, element)));
        return batch;
    }

    private boolean isWholeList(Message message) {
        try {
            return message.payload().stripLeading().startsWith("[") && read(message, payloadType()) != null;
        } catch (IllegalArgumentException mayBeAnElement) {
            return false;
        }
    }

    private @Nullable Object read(Message message, Type type) {
        try {
            return type == Json.class ? Json.ofPayload(Json.checked(message.payload())) : payloads.read(message.payload(), type);
        } catch (Exception e) {
            throw new IllegalArgumentException("the payload cannot be read as " + type.getTypeName() + ": "
                + PayloadConverters.describe(e), e);
        }
    }
}
