package dev.lockstep.spring;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonValue;
import java.beans.PropertyDescriptor;
import java.lang.annotation.Annotation;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.NullMarked;
import org.springframework.beans.BeanUtils;
import org.springframework.util.ReflectionUtils;

/** Warns once for each class of a payload whose fields Jackson cannot set. */
@NullMarked
final class DroppedFields {
    private static final Log LOG = LogFactory.getLog(PayloadConverter.class);

    private final Set<Class<?>> reported = ConcurrentHashMap.newKeySet();

    /** @param hidden the fields that are no properties for Jackson */
    void report(Class<?> type, List<Field> hidden) {
        List<String> dropped = hidden.stream().filter(field -> !isCarried(type, field))
            .map(field -> type.getName() + "." + field.getName()).toList();
        if (!dropped.isEmpty() && reported.add(type)) {
            LOG.warn("Payloads lose the value of a field that is no JSON property: " + String.join(", ", dropped) + ". Give the field a"
                + " getter of its name or @JsonProperty; to leave it out, make it transient or add @JsonIgnore");
        }
    }

    /** Whether methods of another name convert the field. */
    private static boolean isCarried(Class<?> type, Field field) {
        return hasMethodWith(JsonValue.class, type)
            || (Map.class.isAssignableFrom(field.getType())
                && (hasMethodWith(JsonAnyGetter.class, type) || hasMethodWith(JsonAnySetter.class, type)))
            || Stream.of(BeanUtils.getPropertyDescriptors(type)).anyMatch(property -> standsFor(property, type, field));
    }

    private static boolean hasMethodWith(Class<? extends Annotation> annotation, Class<?> type) {
        return Stream.of(ReflectionUtils.getAllDeclaredMethods(type)).anyMatch(method -> method.isAnnotationPresent(annotation));
    }

    /** A getter without a field of its own, which has a setter or a name like the field's: {@code getName} for {@code _name}. */
    private static boolean standsFor(PropertyDescriptor property, Class<?> type, Field field) {
        return property.getReadMethod() != null && property.getPropertyType() == field.getType()
            && ReflectionUtils.findField(type, property.getName()) == null && (property.getWriteMethod() != null
                || field.getName().toLowerCase(Locale.ROOT).contains(property.getName().toLowerCase(Locale.ROOT)));
    }
}
