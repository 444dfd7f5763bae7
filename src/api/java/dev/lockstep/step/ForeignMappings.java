package dev.lockstep.step;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.Module;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Handles payload classes that were written for another JSON library. Lockstep's libraries call this class; applications need not. */
@NullMarked
public final class ForeignMappings {
    private static final Set<String> JSON_B = Set.of("jakarta.json.bind.annotation", JsonTree.inJavaEe("jakarta.json.bind.annotation"));
    private static final Pattern TREE = Pattern.compile("(?i).*[.$]json(object|array|value|element|node)");
    private static final ClassValue<AtomicBoolean> HAS_WARNED = new ClassValue<>() {
        @Override
        protected AtomicBoolean computeValue(Class<?> type) {
            return new AtomicBoolean();
        }
    };

    private ForeignMappings() {
    }

    /** Returns a mapper like this one that knows each {@link JsonTree}, and calls {@link #check}. The given mapper is not changed. */
    public static ObjectMapper addTo(ObjectMapper mapper) {
        return MapperCopies.withForeignModule(mapper);
    }

    /** Returns a module that reads the names of JSON-B, and refuses a property for a field that the mapper cannot set. */
    public static Module completeReads() {
        return new CompleteReads();
    }

    /**
     * Warns once if Jackson maps a bean in another way than its author expects.
     *
     * @param properties their names in JSON, by their names in Java. An alias is its own key
     */
    public static void check(Class<?> bean, Map<String, String> properties) {
        check(bean, true, properties);
    }

    /** A transient property that is only read exposes nothing. */
    static void check(Class<?> bean, boolean isWritten, Map<String, String> properties) {
        List<String> ignored = ignoredAnnotations(bean, properties).stream()
            .filter(annotation -> isWritten || !annotation.startsWith("@JsonbTransient")).toList();
        if (!ignored.isEmpty() && !HAS_WARNED.get(bean).getAndSet(true)) {
            Typos.warn("Jackson maps payloads, and ignores the JSON-B annotations of " + bean.getName() + ": " + String.join(", ", ignored)
                + ". To leave a field out, make it transient and give it no getter. Before you add annotations of Jackson on WildFly, set"
                + " resteasy.preferJacksonOverJsonB to false in web.xml");
        }
        if (JsonTree.withSupertypes(bean).anyMatch(type -> TREE.matcher(type.getName()).matches())) {
            Typos.warn(bean.getName() + " looks like a JSON tree, but Jackson maps it as a bean. Send its text with new Json(text), or"
                + " register a Jackson module for it");
        }
    }

    private static List<String> ignoredAnnotations(Class<?> bean, Map<String, String> properties) {
        Stream<String> ofClass = Stream.<AnnotatedElement>concat(JsonTree.withSupertypes(bean), Stream.ofNullable(bean.getPackage()))
            .flatMap(ForeignMappings::ofJsonB).map(ForeignMappings::name);
        Stream<String> ofMembers = Members.of(bean).flatMap(member -> ofJsonB(member)
            .filter(annotation -> !isMatched(annotation, member, properties))
            .map(annotation -> name(annotation) + (member instanceof Constructor ? "" : " on " + Members.name(member))));
        return Stream.concat(ofClass, ofMembers).distinct().sorted().toList();
    }

    /**
     * Returns the further names under which a property is read, if {@code JsonbProperty} gives it one. They include those of
     * {@link JsonAlias}.
     *
     * @param mutator a field, a setter or a creator
     * @param parameter its place in a creator
     */
    public static List<String> aliasesOf(@Nullable Member mutator, int parameter) {
        AnnotatedElement own = switch (mutator) {
            case Field field -> field;
            case Method setter when !Modifier.isStatic(setter.getModifiers()) -> setter;
            case Executable creator when parameter < creator.getParameterCount() -> creator.getParameters()[parameter];
            case null, default -> null;
        };
        if (own == null || mutator == null) {
            return List.of();
        }
        List<AnnotatedElement> members = Stream.concat(Stream.of(own), Members.of(mutator.getDeclaringClass())
            .filter(member -> (member instanceof Field || member instanceof Method) && Members.name(member).equals(Members.name(own))))
            .toList();
        List<String> names = members.stream().flatMap(ForeignMappings::ofJsonB).filter(one -> name(one).equals("@JsonbProperty"))
            .map(ForeignMappings::value).filter(name -> !name.isEmpty()).toList();
        return names.isEmpty() ? names : Stream.concat(names.stream(), members.stream()
            .flatMap(member -> Stream.of(member.getAnnotationsByType(JsonAlias.class))).flatMap(alias -> Stream.of(alias.value())))
            .distinct().toList();
    }

    static boolean isTransient(AnnotatedElement member) {
        return ofJsonB(member).anyMatch(annotation -> name(annotation).equals("@JsonbTransient"));
    }

    private static Stream<Annotation> ofJsonB(AnnotatedElement element) {
        return Stream.of(element.getDeclaredAnnotations()).filter(one -> JSON_B.contains(one.annotationType().getPackageName()));
    }

    /** Whether Jackson does what the annotation asks for, or has instructions of its own. */
    private static boolean isMatched(Annotation annotation, AnnotatedElement member, Map<String, String> properties) {
        boolean isProperty = properties.keySet().stream().anyMatch(property -> Members.isNamed(member, property));
        return switch (name(annotation)) {
            case "@JsonbTransient" -> !isProperty || member.isAnnotationPresent(JsonProperty.class);
            case "@JsonbProperty" -> value(annotation).isEmpty() ? isProperty : properties.containsValue(value(annotation));
            default -> Stream.of(member.getDeclaredAnnotations()).map(Annotation::annotationType)
                .anyMatch(type -> type != JsonProperty.class && type.getName().contains(".jackson."));
        };
    }

    private static String name(Annotation annotation) {
        return "@" + annotation.annotationType().getSimpleName();
    }

    private static String value(Annotation annotation) {
        try {
            return (String) annotation.annotationType().getMethod("value").invoke(annotation);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
