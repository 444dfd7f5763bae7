package dev.lockstep.internal;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyName;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.BeanPropertyWriter;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.NullMarked;

/** Makes a mapper of Jackson 2 refuse to write a value that would arrive without some of its data. */
@NullMarked
public final class WriteLosses {
    private WriteLosses() {
    }

    /** Only a mapper with this module finds losses. */
    public static SimpleModule module() {
        return new SimpleModule(WriteLosses.class.getName()).setSerializerModifier(new Watching());
    }

    /** Writes the value, or throws as {@link FieldLosses#check} does. */
    public static String write(ObjectMapper mapper, Object value) throws JsonProcessingException {
        FieldLosses losses = new FieldLosses();
        String text = mapper.writer().withAttribute(FieldLosses.class, losses).writeValueAsString(value);
        losses.check(written -> readBack(mapper, written));
        return text;
    }

    private static Optional<Object> readBack(ObjectMapper mapper, Object value) {
        try {
            Object copy = mapper.readValue(mapper.writeValueAsString(value), value.getClass());
            // getters may fill fields that only remember their results
            mapper.writeValueAsString(copy);
            return Optional.ofNullable(copy);
        } catch (JsonProcessingException e) {
            return Optional.empty();
        }
    }

    private static final class Watching extends BeanSerializerModifier {
        private static final long serialVersionUID = 1;

        @Override
        public List<BeanPropertyWriter> orderProperties(SerializationConfig config, BeanDescription bean, List<BeanPropertyWriter> all) {
            List<Field> hidden = HiddenFields.of(config, bean);
            boolean hasComputed = bean.findAnyGetter() != null
                || bean.findProperties().stream().anyMatch(property -> property.hasGetter() && !hasField(bean, property));
            for (int i = 0; i < all.size() && !hidden.isEmpty(); i++) {
                BeanPropertyWriter property = all.get(i);
                if (property.getClass() == BeanPropertyWriter.class) {
                    all.set(i, new Reporting(property, property.getFullName(), (losses, value) -> losses.note(value, hidden, hasComputed)));
                    break;
                }
            }
            return all;
        }

        private static boolean hasField(BeanDescription bean, BeanPropertyDefinition property) {
            return StreamSupport.stream(bean.getClassInfo().fields().spliterator(), false)
                .anyMatch(field -> field.getName().equals(property.getInternalName()));
        }
    }

    /** Writes one property as usual, and reports the object that has it. */
    private static final class Reporting extends BeanPropertyWriter {
        private static final long serialVersionUID = 1;

        private final transient BiConsumer<FieldLosses, Object> report;

        Reporting(BeanPropertyWriter property, PropertyName name, BiConsumer<FieldLosses, Object> report) {
            super(property, name);
            this.report = report;
        }

        @Override
        protected BeanPropertyWriter _new(PropertyName name) {
            return new Reporting(this, name, report);
        }

        @Override
        public void serializeAsField(Object bean, JsonGenerator generator, SerializerProvider provider) throws Exception {
            if (provider.getAttribute(FieldLosses.class) instanceof FieldLosses losses) {
                report.accept(losses, bean);
            }
            super.serializeAsField(bean, generator, provider);
        }
    }
}
