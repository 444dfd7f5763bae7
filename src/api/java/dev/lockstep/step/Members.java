package dev.lockstep.step;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.databind.util.ClassUtil;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Relates the members of a payload's class to the names of its JSON properties. */
@NullMarked
final class Members {
    private Members() {
    }

    /** The fields, methods and constructors, also the inherited ones, and their parameters. */
    static Stream<AnnotatedElement> of(Class<?> type) {
        return JsonTree.withSupertypes(type).filter(owner -> !ClassUtil.isJDKClass(owner)).flatMap(Members::declaredBy);
    }

    private static Stream<AnnotatedElement> declaredBy(Class<?> type) {
        List<AnnotatedElement> members = new ArrayList<>();
        try {
            Collections.addAll(members, type.getDeclaredFields());
            Stream.<Executable>concat(Stream.of(type.getDeclaredMethods()), Stream.of(type.getDeclaredConstructors())).forEach(method -> {
                members.add(method);
                Collections.addAll(members, method.getParameters());
            });
        } catch (NoClassDefFoundError ofAnOptionalLibrary) {
            // Jackson maps such a class too, without the members that it cannot list
        }
        return members.stream();
    }

    /** The name in Java, without the prefix of an accessor. */
    static String name(AnnotatedElement member) {
        if (member instanceof Method method && !method.getDeclaringClass().isRecord()) {
            String name = method.getName().replaceFirst("^(get|set|is|with)(?=[A-Z])", "");
            return Character.toLowerCase(name.charAt(0)) + name.substring(1);
        }
        return member instanceof Parameter parameter ? parameter.getName() : ((Member) member).getName();
    }

    /** Whether a property of this name belongs to the member, with any of Jackson's naming strategies. */
    static boolean isNamed(AnnotatedElement member, String property) {
        List<String> names = new ArrayList<>(List.of(name(member)));
        Stream.of(member.getAnnotationsByType(JsonProperty.class)).forEach(renamed -> names.add(renamed.value()));
        Stream.of(member.getAnnotationsByType(JsonSetter.class)).forEach(renamed -> names.add(renamed.value()));
        Stream.of(member.getAnnotationsByType(JsonAlias.class)).forEach(aliases -> Collections.addAll(names, aliases.value()));
        return names.stream().map(Members::withoutSeparators).anyMatch(withoutSeparators(property)::equalsIgnoreCase);
    }

    private static String withoutSeparators(String name) {
        return name.replace("_", "").replace("-", "").replace(".", "");
    }
}
