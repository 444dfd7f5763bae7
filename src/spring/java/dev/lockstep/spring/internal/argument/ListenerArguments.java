package dev.lockstep.spring.internal.argument;

import dev.lockstep.client.StepHandler.Delivery;
import dev.lockstep.client.TransactionalHandler.Transaction;
import dev.lockstep.spring.LockstepListener;
import dev.lockstep.spring.PayloadConverter;
import dev.lockstep.spring.internal.AttributeResolver;
import dev.lockstep.spring.internal.json.PayloadConverters;
import dev.lockstep.step.Json;
import dev.lockstep.worker.spi.Message;
import dev.lockstep.worker.spi.Mode;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.core.GenericTypeResolver;
import org.springframework.core.KotlinDetector;
import org.springframework.core.MethodParameter;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedMethod;
import org.springframework.util.Assert;

/** Resolves the arguments of a {@link LockstepListener} method from its messages. */
@NullMarked
public final class ListenerArguments {
    private static final ResolvableType MESSAGES = ResolvableType.forClassWithGenerics(List.class, Message.class);

    private final PayloadConverter payloads;
    private final List<Resolver> resolvers = new ArrayList<>();
    private @Nullable Type payloadType;
    /** Set if the payload parameter is a list that collects the payloads of a batch. */
    private @Nullable Type elementType;
    /** The payload type of Spring's {@code Message}, if the method takes that or a list of it. */
    private @Nullable Type wrappedType;
    private boolean takesMessages;
    private boolean needsSingleMessage;

    private interface Resolver {
        @Nullable Object resolve(List<Message> messages, Object context);
    }

    /**
     * Throws an {@link IllegalArgumentException} if a listener cannot have these parameters.
     *
     * @param hasBatchSize whether {@code messagesPerTransaction} is set
     * @param warnings takes the rest of a sentence that begins with the listener's name
     */
    public ListenerArguments(Class<?> bean, Method method, Mode mode, boolean hasBatchSize, PayloadConverter payloads,
                      AttributeResolver attributes, Consumer<String> warnings) {
        Assert.isTrue(!KotlinDetector.isSuspendingFunction(method),
            "a suspend function can return before its work is done. Remove suspend, and call suspending code in runBlocking");
        this.payloads = payloads;
        for (MethodParameter parameter : new AnnotatedMethod(method).getMethodParameters()) {
            Function<Message, @Nullable Object> header = HeaderParameter.readerOf(parameter, attributes, warnings);
            needsSingleMessage |= header != null;
            resolvers.add(header != null ? (messages, context) -> header.apply(messages.getFirst())
                : resolverOf(GenericTypeResolver.resolveType(parameter.getGenericParameterType(), bean), mode,
                    () -> PayloadValidation.of(parameter, bean, attributes.beans(), warnings)));
        }
        Assert.isTrue(!takesMessages || payloadType == null && !needsSingleMessage,
            "beside a List<Message> it may take only a Transaction");
        if (hasBatchSize && isList(payloadType)) {
            elementType = argumentOf(payloadType());
        }
    }

    private Resolver resolverOf(Type type, Mode mode, Supplier<PayloadValidation> validations) {
        if (type == Transaction.class || type == Delivery.class) {
            Assert.isTrue((type == Delivery.class) == (mode == Mode.REGULAR),
                "a listener takes a Transaction in transactional mode, and a StepHandler.Delivery in regular mode");
            return (messages, context) -> context;
        }
        if (type == Message.class) {
            needsSingleMessage = true;
            return (messages, context) -> messages.getFirst();
        }
        if (MESSAGES.getType().equals(type)) {
            takeList(mode);
            return (messages, context) -> messages;
        }
        PayloadValidation validation = validations.get();
        if (isSpringMessage(type)) {
            needsSingleMessage = true;
            Function<Message, Object> wrapper = wrapperOf(type, validation);
            return (messages, context) -> wrapper.apply(messages.getFirst());
        }
        if (isList(type) && isSpringMessage(argumentOf(type))) {
            takeList(mode);
            Function<Message, Object> wrapper = wrapperOf(argumentOf(type), validation);
            return (messages, context) -> messages.stream().map(wrapper).collect(Collectors.toCollection(ArrayList::new));
        }
        Assert.isTrue(!type.getTypeName().matches(".*" + Pattern.quote(SpringMessages.MESSAGE) + "\\b.*"),
            () -> "a payload cannot be a " + type.getTypeName() + "; take a Message<T> or a List<Message<T>>");
        Assert.isNull(payloadType, "it may take one payload, @Header parameters, a Message and a Transaction, and nothing else");
        payloadType = type;
        return (messages, context) -> elementType == null ? read(messages.getFirst(), type, validation)
            : readBatch(messages, elementType, validation);
    }

    private void takeList(Mode mode) {
        Assert.isTrue(mode != Mode.REGULAR, "in regular mode it gets one message at a time, not a List<Message>");
        takesMessages = true;
    }

    private Function<Message, Object> wrapperOf(Type springMessage, PayloadValidation validation) {
        Type payload = argumentOf(springMessage);
        if (payload != Object.class) {
            wrappedType = payload;
        }
        return message -> SpringMessages.message(message, read(message, payload, validation));
    }

    private static boolean isSpringMessage(Type type) {
        return List.of(SpringMessages.MESSAGE, SpringMessages.GENERIC_MESSAGE).contains(ResolvableType.forType(type).toClass().getName());
    }

    private static boolean isList(@Nullable Type type) {
        return type instanceof ParameterizedType list && (list.getRawType() == List.class || list.getRawType() == Collection.class);
    }

    /** The first type argument, without the {@code ? extends} that Kotlin adds. */
    private static Type argumentOf(Type type) {
        Type argument = type instanceof ParameterizedType generic ? generic.getActualTypeArguments()[0] : Object.class;
        return argument instanceof WildcardType wildcard ? wildcard.getUpperBounds()[0] : argument;
    }

    /** {@link Json} if it takes any payload. */
    public Type payloadType() {
        return payloadType != null ? payloadType : Objects.requireNonNullElse(wrappedType, Json.class);
    }

    /** Whether one call can handle several messages. */
    public boolean takesBatches() {
        return takesMessages || elementType != null && !needsSingleMessage;
    }

    /** A payload that is itself the list needs a call of its own. */
    public boolean fitOneCall(List<Message> messages) {
        return elementType == null || messages.size() == 1 || messages.stream().noneMatch(this::isWholeList);
    }

    /**
     * Throws an {@link IllegalArgumentException} if a message does not fit the parameters.
     *
     * @param context the {@link Transaction} or the {@link Delivery}
     */
    public @Nullable Object[] resolve(List<Message> messages, Object context) {
        @Nullable Object[] arguments = new Object[resolvers.size()];
        for (int i = 0; i < arguments.length; i++) {
            arguments[i] = resolvers.get(i).resolve(messages, context);
        }
        return arguments;
    }

    private @Nullable Object readBatch(List<Message> messages, Type element, PayloadValidation validation) {
        if (isWholeList(messages.getFirst())) {
            return read(messages.getFirst(), payloadType(), validation);
        }
        List<@Nullable Object> batch = new ArrayList<>();
        messages.forEach(message -> batch.add(read(message, element, validation)));
        return batch;
    }

    private boolean isWholeList(Message message) {
        try {
            return message.payload().stripLeading().startsWith("[") && read(message, payloadType()) != null;
        } catch (IllegalArgumentException mayBeAnElement) {
            return false;
        }
    }

    private @Nullable Object read(Message message, Type type, PayloadValidation validation) {
        Object payload = read(message, type);
        validation.check(payload);
        return payload;
    }

    private @Nullable Object read(Message message, Type type) {
        try {
            return read(message.payload(), type);
        } catch (IllegalArgumentException unreadable) {
            String text = JmsMessages.text(message).orElseThrow(() -> unreadable);
            if (type == String.class) {
                return text;
            }
            if (text.equals(message.payload()) || !JmsMessages.isJson(text)) {
                throw unreadable;
            }
            return read(text, type);
        }
    }

    private @Nullable Object read(String json, Type type) {
        try {
            return type == Json.class ? Json.ofPayload(Json.checked(json)) : payloads.read(json, type);
        } catch (Exception e) {
            throw new IllegalArgumentException("the payload cannot be read as " + type.getTypeName() + ": "
                + PayloadConverters.describe(e, json), e);
        }
    }
}
