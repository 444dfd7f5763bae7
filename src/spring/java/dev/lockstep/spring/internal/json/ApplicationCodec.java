package dev.lockstep.spring.internal.json;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.internal.PayloadCodecs;
import dev.lockstep.spring.PayloadConverter;
import dev.lockstep.step.Json;
import dev.lockstep.step.PayloadMapper;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.function.SingletonSupplier;

/**
 * Makes {@code Message.as}, {@code Push.to} and {@code Timer.schedule} use the application's {@link PayloadConverter},
 * unless the application has chosen a {@link PayloadMapper} for them.
 */
@NullMarked
public final class ApplicationCodec implements PayloadCodecs.Codec, AutoCloseable {
    /** These have no properties to map, and Lockstep's mapper keeps all digits of their numbers. */
    private static final Set<Type> UNTYPED = Set.of(Object.class, Map.class, List.class);

    private final @Nullable ClassLoader classLoader;
    /** Resolved at the first use, because the application's mapper may depend on a bean that needs the client. */
    private final Supplier<PayloadConverter> converter;
    private final boolean hasPayloadMapper;

    public ApplicationCodec(ConfigurableListableBeanFactory beans) {
        classLoader = beans.getBeanClassLoader();
        converter = SingletonSupplier.of(() -> beans.getBean(PayloadConverter.class))::obtain;
        hasPayloadMapper = ServiceLoader.load(PayloadMapper.class, classLoader).stream().findAny().isPresent();
    }

    @Override
    public @Nullable ClassLoader classLoader() {
        return classLoader;
    }

    @Override
    public String write(Object value) {
        if (usesLockstepsMapper(value.getClass())) {
            return Json.of(value).text();
        }
        try {
            return converter.get().write(value);
        } catch (Exception e) {
            throw new IllegalArgumentException("cannot be written as JSON: " + value.getClass().getName() + ": " + e.getMessage(), e);
        }
    }

    @Override
    public @Nullable Object read(String json, Type type) {
        if (usesLockstepsMapper(type)) {
            return Json.checked(json).as(type);
        }
        try {
            return converter.get().read(json, type);
        } catch (Exception e) {
            throw new IllegalArgumentException("cannot be read as " + type.getTypeName() + ": " + PayloadConverters.describe(e, json), e);
        }
    }

    private boolean usesLockstepsMapper(Type type) {
        return hasPayloadMapper || UNTYPED.contains(type) || type instanceof Class<?> raw && JsonNode.class.isAssignableFrom(raw)
            || converter.get() instanceof PayloadConverters.Standard;
    }

    @Override
    public void close() {
        PayloadCodecs.unregister(this);
    }
}
