package dev.lockstep.spring.internal.json;

import dev.lockstep.internal.HiddenFields;
import dev.lockstep.spring.PayloadConverter;
import dev.lockstep.step.ReadFailure;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.AnnotationIntrospector;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.exc.ValueInstantiationException;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;

/** Converts with the mapper of Jackson 3, as Spring Boot 4 has it. */
@NullMarked
public record Jackson3Converter(JsonMapper mapper) implements AdjustableConverter {
    public static @Nullable PayloadConverter find(BeanFactory beans) {
        JsonMapper mapper = beans.getBeanProvider(JsonMapper.class).getIfAvailable();
        return mapper == null ? null : new Jackson3Converter(Jackson3ForeignModule.addTo(mapper));
    }

    /** Empty unless Jackson 3 has thrown it. */
    static Optional<ReadFailure> failure(Throwable thrown, String json) {
        if (!(thrown instanceof JacksonException mapping)) {
            return Optional.empty();
        }
        Class<?> target = thrown instanceof MismatchedInputException mismatch ? mismatch.getTargetType()
            : thrown instanceof ValueInstantiationException refused && refused.getType() != null ? refused.getType().getRawClass() : null;
        ReadFailure failure = new ReadFailure(thrown, mapping.getOriginalMessage(), target, json);
        mapping.getPath().forEach(step -> failure.addToPath(step.from(), step.getPropertyName(), step.getIndex()));
        return Optional.of(failure);
    }

    @Override
    public String write(Object value) {
        return Jackson3WriteLosses.write(mapper, value);
    }

    @Override
    public @Nullable Object read(String json, Type type) {
        return mapper.readValue(json, mapper.constructType(type));
    }

    @Override
    public Class<?> mapperType() {
        return JsonMapper.class;
    }

    @Override
    public AdjustableConverter keepingOffsets() {
        return mapper.deserializationConfig().hasExplicitTimeZone() ? this
            : new Jackson3Converter(mapper.rebuild().disable(DateTimeFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE).build());
    }

    @Override
    public AdjustableConverter refusingDecimals() {
        return new Jackson3Converter(mapper.rebuild().disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT).build());
    }

    @Override
    public AdjustableConverter keepingFields() {
        SimpleModule writes = new SimpleModule(Jackson3WriteLosses.class.getName()).setSerializerModifier(new Jackson3WriteLosses());
        return new Jackson3Converter(mapper.rebuild().addModules(new Jackson3CompleteReads(), writes).build());
    }

    /** What {@link HiddenFields#of} is for Jackson 2. */
    static List<Field> hiddenFields(MapperConfig<?> config, BeanDescription bean) {
        AnnotationIntrospector annotations = config.getAnnotationIntrospector();
        if (annotations.findPropertyInclusionByName(config, bean.getClassInfo()).getIncluded() != null) {
            return List.of();
        }
        Set<String> known = new HashSet<>(annotations.findPropertyIgnoralByName(config, bean.getClassInfo()).getIgnored());
        for (BeanPropertyDefinition property : bean.findProperties()) {
            if (config instanceof DeserializationConfig || property.couldSerialize() || property.isExplicitlyIncluded()) {
                known.add(property.getInternalName());
                known.add(property.getName());
            }
        }
        known.addAll(bean.getIgnoredPropertyNames());
        List<AnnotatedMember> members = new ArrayList<>();
        bean.getClassInfo().fields().forEach(members::add);
        bean.getClassInfo().memberMethods().forEach(members::add);
        List<Member> ignored = members.stream().filter(member -> annotations.hasIgnoreMarker(config, member))
            .map(AnnotatedMember::getMember).toList();
        return HiddenFields.among(members.stream().map(AnnotatedMember::getMember).toList(), known, ignored);
    }
}
