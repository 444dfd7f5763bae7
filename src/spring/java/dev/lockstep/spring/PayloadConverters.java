package dev.lockstep.spring;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.lockstep.step.Json;
import java.lang.reflect.Type;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.util.ClassUtils;
import tools.jackson.databind.json.JsonMapper;

/** Finds the application's JSON mapper: of Jackson 3 as in Spring Boot 4, or of Jackson 2. Without any, it takes Lockstep's own. */
@NullMarked
final class PayloadConverters {
    private PayloadConverters() {
    }

    static PayloadConverter of(BeanFactory beans) {
        if (ClassUtils.isPresent("tools.jackson.databind.json.JsonMapper", PayloadConverters.class.getClassLoader())) {
            PayloadConverter three = Jackson3.find(beans);
            if (three != null) {
                return three;
            }
        }
        ObjectMapper two = beans.getBeanProvider(ObjectMapper.class).getIfAvailable();
        return two == null ? new Standard() : new Jackson2(two);
    }

    private record Jackson3(JsonMapper mapper) implements PayloadConverter {
        static @Nullable PayloadConverter find(BeanFactory beans) {
            JsonMapper mapper = beans.getBeanProvider(JsonMapper.class).getIfAvailable();
            return mapper == null ? null : new Jackson3(mapper);
        }

        @Override
        public String write(Object value) {
            return mapper.writeValueAsString(value);
        }

        @Override
        public @Nullable Object read(String json, Type type) {
            return mapper.readValue(json, mapper.constructType(type));
        }
    }

    private record Jackson2(ObjectMapper mapper) implements PayloadConverter {
        @Override
        public String write(Object value) throws JsonProcessingException {
            return mapper.writeValueAsString(value);
        }

        @Override
        public @Nullable Object read(String json, Type type) throws JsonProcessingException {
            return mapper.readValue(json, mapper.constructType(type));
        }
    }

    private record Standard() implements PayloadConverter {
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
