package dev.lockstep.step;

import com.fasterxml.jackson.databind.AnnotationIntrospector;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.introspect.AnnotatedField;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.util.ClassUtil;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.NullMarked;

/** Finds the fields of a class that are no properties for Jackson, although nobody has said that they are to be left out. */
@NullMarked
final class HiddenFields {
    private HiddenFields() {
    }

    static List<Field> of(MapperConfig<?> config, BeanDescription bean) {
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
        List<Field> hidden = new ArrayList<>();
        for (AnnotatedField field : bean.getClassInfo().fields()) {
            if (!known.contains(field.getName()) && holdsData(field) && !isIgnored(annotations, bean, field)) {
                hidden.add(field.getAnnotated());
            }
        }
        return hidden;
    }

    /** Compilers and persistence providers add fields of their own. */
    private static boolean holdsData(AnnotatedField field) {
        return !field.isTransient() && !field.getName().contains("$") && !field.getName().startsWith("_persistence_")
            && !ClassUtil.isJDKClass(field.getDeclaringClass()) && field.getAnnotated().trySetAccessible();
    }

    /** By an annotation on the field or on one of its accessors. */
    private static boolean isIgnored(AnnotationIntrospector annotations, BeanDescription bean, AnnotatedField field) {
        return annotations.hasIgnoreMarker(field) || StreamSupport.stream(bean.getClassInfo().memberMethods().spliterator(), false)
            .filter(annotations::hasIgnoreMarker)
            .anyMatch(method -> method.getName().replaceFirst("^(get|set|is)(?=[A-Z])", "").equalsIgnoreCase(field.getName()));
    }

    /** Says that the value of the field would be lost, and what to do. */
    static String loss(Field field) {
        return "the value of " + field.getDeclaringClass().getName() + "." + field.getName() + " would be lost. Give the field a getter of "
            + "its name or @JsonProperty; to leave it out, make it transient or add @JsonIgnore";
    }
}
