package dev.lockstep.spring.internal.json;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.lockstep.internal.Causes;
import dev.lockstep.spring.PayloadConverter;
import dev.lockstep.step.Json;
import dev.lockstep.step.ReadFailure;
import java.lang.reflect.Type;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.SpringBootVersion;
import org.springframework.util.ClassUtils;

/** Finds the application's JSON mapper: of Jackson 3 as in Spring Boot 4, or of Jackson 2. Without any, it takes Lockstep's own. */
@NullMarked
public final class PayloadConverters {
    private static final boolean HAS_JACKSON_3 =
        ClassUtils.isPresent("tools.jackson.databind.json.JsonMapper", PayloadConverters.class.getClassLoader());
    private static final String FEATURES = "spring.jackson.deserialization.";
    private static final String JACKSON_2_FEATURES =
        String.valueOf(SpringBootVersion.getVersion()).startsWith("3.") ? FEATURES : "spring.jackson2.deserialization.";

    private PayloadConverters() {
    }

    public static PayloadConverter of(ConfigurableListableBeanFactory beans) {
        return LossChecks.addTo(find(beans), beans);
    }

    private static PayloadConverter find(BeanFactory beans) {
        if (HAS_JACKSON_3) {
            PayloadConverter three = Jackson3Converter.find(beans);
            if (three != null) {
                return three;
            }
        }
        ObjectMapper two = beans.getBeanProvider(ObjectMapper.class).getIfAvailable();
        return two == null ? new Standard() : new Jackson2Converter(two);
    }

    /** Why a payload cannot be read. Not the exception's message, which quotes values: some who see errors may not see payloads. */
    public static String describe(Exception failure, String json) {
        return Causes.of(failure).flatMap(cause -> describeOfJackson(cause, json).stream()).findFirst()
            .orElse(failure.getClass().getSimpleName());
    }

    private static Optional<String> describeOfJackson(Throwable thrown, String json) {
        if (thrown instanceof JsonProcessingException two) {
            return Optional.of(ReadFailure.of(two, json).describeWithProperties(JACKSON_2_FEATURES));
        }
        return HAS_JACKSON_3 ? Jackson3Converter.failure(thrown, json).map(one -> one.describeWithProperties(FEATURES)) : Optional.empty();
    }

    public record Standard() implements PayloadConverter {
        @Override
        public String write(Object value) {
            return Json.of(value).text();
        }

        @Override
        public @Nullable Object read(String json, Type type) {
            return Json.checked(json).as(type);
        }
    }
}
