package dev.lockstep.spring;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBuilder;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.BeanSerializerBuilder;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import dev.lockstep.internal.HiddenFields;
import java.lang.reflect.Type;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Converts with the mapper of Jackson 2, as Spring Boot 3 has it. */
@NullMarked
record Jackson2Converter(ObjectMapper mapper) implements AdjustableConverter {
    static Optional<MappingFailure> failure(Throwable thrown) {
        if (!(thrown instanceof JsonMappingException failure)) {
            return Optional.empty();
        }
        return Optional.of(new MappingFailure(thrown, failure.getPath().stream()
            .map(step -> new MappingFailure.Place(step.getFrom(), step.getFieldName(), step.getDescription())).toList(),
            thrown instanceof MismatchedInputException mismatch ? mismatch.getTargetType() : null));
    }

    @Override
    public String write(Object value) throws JsonProcessingException {
        return mapper.writeValueAsString(value);
    }

    @Override
    public @Nullable Object read(String json, Type type) throws JsonProcessingException {
        return mapper.readValue(json, mapper.constructType(type));
    }

    @Override
    public Class<?> mapperType() {
        return ObjectMapper.class;
    }

    @Override
    public AdjustableConverter keepingOffsets() {
        return mapper.getDeserializationConfig().hasExplicitTimeZone() ? this
            : new Jackson2Converter(mapper.copy().disable(DeserializationFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE));
    }

    @Override
    public AdjustableConverter refusingDecimals() {
        return new Jackson2Converter(mapper.copy().disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT));
    }

    @Override
    public AdjustableConverter reportingTo(DroppedFields dropped) {
        SimpleModule module = new SimpleModule(DroppedFields.class.getName());
        module.setSerializerModifier(new BeanSerializerModifier() {
            @Override
            public BeanSerializerBuilder updateBuilder(SerializationConfig config, BeanDescription bean, BeanSerializerBuilder builder) {
                dropped.report(bean.getBeanClass(), HiddenFields.of(config, bean));
                return builder;
            }
        });
        module.setDeserializerModifier(new BeanDeserializerModifier() {
            @Override
            public BeanDeserializerBuilder updateBuilder(DeserializationConfig config, BeanDescription bean,
                                                         BeanDeserializerBuilder builder) {
                // otherwise a creator gets the whole value
                if (builder.getProperties().hasNext() || builder.getValueInstantiator().canCreateUsingDefault()) {
                    dropped.report(bean.getBeanClass(), HiddenFields.of(config, bean));
                }
                return builder;
            }
        });
        return new Jackson2Converter(mapper.copy().registerModule(module));
    }
}
