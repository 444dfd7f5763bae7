package dev.lockstep.spring.internal.argument;

import dev.lockstep.spring.internal.AttributeResolver;
import dev.lockstep.spring.internal.KotlinDefaults;
import dev.lockstep.worker.spi.Message;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.convert.ApplicationConversionService;
import org.springframework.core.DefaultParameterNameDiscoverer;
import org.springframework.core.MethodParameter;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.convert.ConversionException;
import org.springframework.core.convert.ConversionService;
import org.springframework.core.convert.TypeDescriptor;
import org.springframework.util.Assert;

/** A listener's parameter that takes headers in a way of Spring Messaging, a library that an application may exclude. */
@NullMarked
final class HeaderParameter {
    private static final String HEADER = "org.springframework.messaging.handler.annotation.Header";
    private static final String HEADERS = "org.springframework.messaging.handler.annotation.Headers";

    private final String name;
    private final @Nullable String defaultValue;
    private final boolean hasKotlinDefault;
    private final boolean isRequired;
    private final TypeDescriptor type;
    private final ConversionService conversions;

    private HeaderParameter(MethodParameter parameter, MergedAnnotation<?> header, AttributeResolver attributes,
                            Consumer<String> warnings) {
        parameter.initParameterNameDiscovery(new DefaultParameterNameDiscoverer());
        String given = attributes.resolve(header.getString("name"));
        name = given.isEmpty() ? Objects.toString(parameter.getParameterName(), "") : given;
        Assert.hasLength(name, "a @Header needs a name, unless the class is compiled with -parameters");
        defaultValue = header.hasDefaultValue("defaultValue") ? null : attributes.resolve(header.getString("defaultValue"));
        hasKotlinDefault = defaultValue == null && KotlinDefaults.hasDefault(parameter, warnings);
        isRequired = header.getBoolean("required") && !parameter.isOptional();
        type = new TypeDescriptor(parameter);
        conversions = Objects.requireNonNullElseGet(attributes.beans().getConversionService(),
            ApplicationConversionService::getSharedInstance);
        Assert.isTrue(conversions.canConvert(TypeDescriptor.valueOf(String.class), type),
            () -> "the header " + name + " cannot be converted to " + type.getName());
        Assert.isTrue(isRequired || defaultValue != null || hasKotlinDefault || !type.isPrimitive() || type.getType() == boolean.class,
            () -> "the optional header " + name + " needs a defaultValue, or a type that can be null");
        if (defaultValue != null) {
            convert(defaultValue);
        }
    }

    /** Returns what reads the argument from a message, or null if the parameter takes no headers. */
    static @Nullable Function<Message, @Nullable Object> readerOf(MethodParameter parameter, AttributeResolver attributes,
                                                                  Consumer<String> warnings) {
        MergedAnnotations annotations = MergedAnnotations.from(parameter.getParameterAnnotations());
        String type = parameter.getParameterType().getName();
        if (type.equals(SpringMessages.HEADERS)) {
            return SpringMessages::headers;
        }
        if (type.equals(SpringMessages.ACCESSOR)) {
            return SpringMessages::accessor;
        }
        if (annotations.isPresent(HEADERS)) {
            Assert.isTrue(parameter.getParameterType() == Map.class, "a parameter with @Headers must be a Map");
            return Message::headers;
        }
        return annotations.isPresent(HEADER) ? new HeaderParameter(parameter, annotations.get(HEADER), attributes, warnings)::read : null;
    }

    private @Nullable Object read(Message message) {
        String value = Optional.ofNullable(message.headers().get(name)).or(() -> JmsMessages.property(message, name)).orElse(defaultValue);
        if (value == null && hasKotlinDefault) {
            return KotlinDefaults.OMITTED;
        }
        Assert.isTrue(value != null || !isRequired, () -> "the header " + name + " is missing");
        return convert(value == null && type.getType() == boolean.class ? "false" : value);
    }

    /** The error does not quote the value: some who see errors may not see headers. */
    private @Nullable Object convert(@Nullable String value) {
        if (value != null && type.getType() == byte[].class) {
            return value.getBytes(StandardCharsets.UTF_8);
        }
        try {
            return conversions.convert(value, TypeDescriptor.valueOf(String.class), type);
        } catch (ConversionException e) {
            throw new IllegalArgumentException("the header " + name + " cannot be read as " + type.getName(), e);
        }
    }
}
