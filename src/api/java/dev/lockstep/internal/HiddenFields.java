package dev.lockstep.internal;

import com.fasterxml.jackson.databind.AnnotationIntrospector;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.util.ClassUtil;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Finds the fields of a class that are no properties for Jackson, although nobody has said that they are to be left out. */
@NullMarked
public final class HiddenFields {
    private HiddenFields() {
    }

    /** As a mapper of Jackson 2 sees the class. */
    public static List<Field> of(MapperConfig<?> config, BeanDescription bean) {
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
        List<Member> ignored = members.stream().filter(annotations::hasIgnoreMarker).map(AnnotatedMember::getMember).toList();
        return among(members.stream().map(AnnotatedMember::getMember).toList(), known, ignored);
    }

    /**
     * The part that is the same for each version of Jackson.
     *
     * @param known the names of properties, also of those that are ignored by name
     * @param ignored the fields and methods with an annotation such as {@code JsonIgnore}
     */
    public static List<Field> among(List<Member> members, Set<String> known, List<Member> ignored) {
        return members.stream().filter(Field.class::isInstance).map(Field.class::cast)
            .filter(field -> !known.contains(field.getName()) && holdsData(field) && !isIgnored(field, ignored)).toList();
    }

    /** Compilers and persistence providers add fields of their own. */
    private static boolean holdsData(Field field) {
        return !Modifier.isTransient(field.getModifiers()) && !field.getName().contains("$") && !field.getName().startsWith("_persistence_")
            && !ClassUtil.isJDKClass(field.getDeclaringClass()) && field.trySetAccessible();
    }

    /** By an annotation on the field or on one of its accessors. */
    private static boolean isIgnored(Field field, List<Member> ignored) {
        return ignored.contains(field) || ignored.stream().filter(Method.class::isInstance)
            .anyMatch(method -> method.getName().replaceFirst("^(get|set|is)(?=[A-Z])", "").equalsIgnoreCase(field.getName()));
    }

    /** Says that the value of the field would be lost, and what to do. */
    public static String loss(Field field) {
        return "the value of " + field.getDeclaringClass().getName() + "." + field.getName() + " would be lost. Give the field a getter of "
            + "its name or @JsonProperty; to leave it out, make it transient or add @JsonIgnore. Before you add these annotations on "
            + "WildFly, set resteasy.preferJacksonOverJsonB to false in web.xml, if your resources use JSON-B";
    }
}
