package dev.lockstep.spring.internal.json;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.lockstep.internal.WriteLosses;
import dev.lockstep.step.ForeignMappings;
import java.lang.reflect.Type;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Converts with the mapper of Jackson 2, as Spring Boot 3 has it. */
@NullMarked
public record Jackson2Converter(ObjectMapper mapper) implements AdjustableConverter {
    @Override
    public String write(Object value) throws JsonProcessingException {
        return WriteLosses.write(ForeignMappings.addTo(mapper), value);
    }

    @Override
    public @Nullable Object read(String json, Type type) throws JsonProcessingException {
        return ForeignMappings.addTo(mapper).readValue(json, mapper.constructType(type));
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
    public AdjustableConverter keepingFields() {
        return new Jackson2Converter(mapper.copy().registerModules(ForeignMappings.completeReads(), WriteLosses.module()));
    }
}
