package dev.lockstep.step;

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
import com.fasterxml.jackson.databind.util.ClassUtil;
import dev.lockstep.internal.HiddenFields;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Refuses to write a value that would arrive without some of its data. An object with {@link HiddenFields} is read back and compared,
 * because accessors of another name may carry them. Other objects cost nothing.
 */
@NullMarked
final class WriteLosses {
    private final List<Suspect> suspects = new ArrayList<>();

    /** An object with hidden fields. If it has computed properties, these may carry their data. */
    private record Suspect(Object value, List<Field> hidden, boolean hasComputed) {
    }

    private WriteLosses() {
    }

    /** Only a mapper with this module finds losses. */
    static SimpleModule module() {
        return new SimpleModule(WriteLosses.class.getName()).setSerializerModifier(new Watching());
    }

    static String write(ObjectMapper mapper, Object value) throws JsonProcessingException {
        WriteLosses losses = new WriteLosses();
        String text = mapper.writer().withAttribute(WriteLosses.class, losses).writeValueAsString(value);
        losses.suspects.forEach(suspect -> check(mapper, suspect));
        return text;
    }

    private static void check(ObjectMapper mapper, Suspect suspect) {
        Object copy = readBack(mapper, suspect.value());
        for (Field field : suspect.hidden()) {
            Object sent = content(field, suspect.value());
            if (sent != null && (copy == null ? isData(sent) && !suspect.hasComputed() : differs(sent, content(field, copy)))) {
                throw new IllegalArgumentException("cannot be written as JSON: " + HiddenFields.loss(field));
            }
        }
    }

    private static boolean differs(Object sent, @Nullable Object arrived) {
        if (sent instanceof Collection<?> all && arrived instanceof Collection<?> others) {
            return all.size() != others.size();
        }
        if (sent instanceof Map<?, ?> all && arrived instanceof Map<?, ?> others) {
            return all.size() != others.size();
        }
        return arrived == null || (sent instanceof Comparable<?> && ClassUtil.isJDKClass(sent.getClass()) && !sent.equals(arrived))
            || (sent instanceof Enum<?> && !sent.equals(arrived));
    }

    /** Texts, numbers, times and the like, but not a lock or a logger. */
    private static boolean isData(Object value) {
        return value instanceof Comparable<?> || value instanceof Collection<?> || value instanceof Map<?, ?> || value instanceof Record
            || value.getClass().isArray();
    }

    /** Null if the class is only for writing. */
    private static @Nullable Object readBack(ObjectMapper mapper, Object value) {
        try {
            Object copy = mapper.readValue(mapper.writeValueAsString(value), value.getClass());
            // getters may fill fields that only remember their results
            mapper.writeValueAsString(copy);
            return copy;
        } catch (JsonProcessingException e) {
            return null;
        }
    }

    /** Null if the field holds nothing: its default, or the remembered hash code of its object. */
    private static @Nullable Object content(Field field, Object owner) {
        try {
            Object value = field.get(owner);
            boolean isDefault = field.getType().isPrimitive() && ClassUtil.defaultValue(field.getType()).equals(value);
            boolean isHash = field.getName().toLowerCase(Locale.ROOT).contains("hash") && Objects.equals(value, owner.hashCode());
            return isDefault || isHash ? null : value;
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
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
                    all.set(i, new Reporting(property, property.getFullName(), value -> new Suspect(value, hidden, hasComputed)));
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

        private final transient Function<Object, Suspect> suspect;

        Reporting(BeanPropertyWriter property, PropertyName name, Function<Object, Suspect> suspect) {
            super(property, name);
            this.suspect = suspect;
        }

        @Override
        protected BeanPropertyWriter _new(PropertyName name) {
            return new Reporting(this, name, suspect);
        }

        @Override
        public void serializeAsField(Object bean, JsonGenerator generator, SerializerProvider provider) throws Exception {
            if (provider.getAttribute(WriteLosses.class) instanceof WriteLosses losses) {
                losses.suspects.add(suspect.apply(bean));
            }
            super.serializeAsField(bean, generator, provider);
        }
    }
}
