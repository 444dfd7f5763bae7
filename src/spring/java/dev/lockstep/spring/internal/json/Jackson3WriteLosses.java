package dev.lockstep.spring.internal.json;

import dev.lockstep.internal.FieldLosses;
import java.lang.reflect.Field;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.PropertyName;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.jsontype.TypeSerializer;
import tools.jackson.databind.ser.BeanPropertyWriter;
import tools.jackson.databind.ser.ValueSerializerModifier;
import tools.jackson.databind.ser.std.ToEmptyObjectSerializer;

/** What {@link dev.lockstep.internal.WriteLosses} is for Jackson 2. */
@NullMarked
final class Jackson3WriteLosses extends ValueSerializerModifier {
    private static final long serialVersionUID = 1;

    /** The hidden fields of a class. */
    private record Hidden(List<Field> fields, boolean hasComputed) {
        static Hidden of(SerializationConfig config, BeanDescription bean) {
            Set<String> names = new HashSet<>();
            bean.getClassInfo().fields().forEach(field -> names.add(field.getName()));
            return new Hidden(Jackson3Converter.hiddenFields(config, bean), bean.findAnyGetter() != null
                || bean.findProperties().stream().anyMatch(one -> one.hasGetter() && !names.contains(one.getInternalName())));
        }

        void report(Object value, SerializationContext context) {
            if (context.getAttribute(FieldLosses.class) instanceof FieldLosses losses) {
                losses.note(value, fields, hasComputed);
            }
        }
    }

    static String write(JsonMapper mapper, Object value) {
        FieldLosses losses = new FieldLosses();
        String text = mapper.writer().withAttribute(FieldLosses.class, losses).writeValueAsString(value);
        losses.check(written -> readBack(mapper, written));
        return text;
    }

    private static Optional<Object> readBack(JsonMapper mapper, Object value) {
        try {
            Object copy = mapper.readValue(mapper.writeValueAsString(value), value.getClass());
            // getters may fill fields that only remember their results
            mapper.writeValueAsString(copy);
            return Optional.ofNullable(copy);
        } catch (JacksonException e) {
            return Optional.empty();
        }
    }

    @Override
    public List<BeanPropertyWriter> orderProperties(SerializationConfig config, BeanDescription.Supplier bean,
                                                    List<BeanPropertyWriter> all) {
        Hidden hidden = Hidden.of(config, bean.get());
        all.stream().filter(property -> !hidden.fields().isEmpty() && property.getClass() == BeanPropertyWriter.class).findFirst()
            .ifPresent(property -> all.set(all.indexOf(property), new Reporting(property, property.getFullName(), hidden)));
        return all;
    }

    /** Unlike Jackson 2, this one writes a class without properties as an empty object. */
    @Override
    public ValueSerializer<?> modifySerializer(SerializationConfig config, BeanDescription.Supplier bean, ValueSerializer<?> serializer) {
        return serializer instanceof ToEmptyObjectSerializer empty ? new Empty(empty, Hidden.of(config, bean.get())) : serializer;
    }

    private static final class Empty extends ValueSerializer<Object> {
        private final ToEmptyObjectSerializer usual;
        private final Hidden hidden;

        Empty(ToEmptyObjectSerializer usual, Hidden hidden) {
            this.usual = usual;
            this.hidden = hidden;
        }

        @Override
        public boolean isEmpty(SerializationContext context, Object value) {
            return usual.isEmpty(context, value);
        }

        @Override
        public void serialize(Object value, JsonGenerator generator, SerializationContext context) {
            hidden.report(value, context);
            usual.serialize(value, generator, context);
        }

        @Override
        public void serializeWithType(Object value, JsonGenerator generator, SerializationContext context, TypeSerializer type) {
            hidden.report(value, context);
            usual.serializeWithType(value, generator, context, type);
        }
    }

    /** Writes one property as usual, and reports the object that has it. */
    private static final class Reporting extends BeanPropertyWriter {
        private final Hidden hidden;

        Reporting(BeanPropertyWriter property, PropertyName name, Hidden hidden) {
            super(property, name);
            this.hidden = hidden;
        }

        @Override
        protected BeanPropertyWriter _new(PropertyName name) {
            return new Reporting(this, name, hidden);
        }

        @Override
        public void serializeAsProperty(Object bean, JsonGenerator generator, SerializationContext context) throws Exception {
            hidden.report(bean, context);
            super.serializeAsProperty(bean, generator, context);
        }
    }
}
