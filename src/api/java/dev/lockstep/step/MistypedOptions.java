package dev.lockstep.step;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Finds the properties that try to override an annotation of a class, but have no effect. */
@NullMarked
final class MistypedOptions {
    private static final Pattern SEPARATOR = Pattern.compile("[^A-Z0-9]");
    private static final int MAX_SLIPS = 2;

    private final Class<?> type;
    private final String prefix;
    /** Each option is written as {@code QueueHandler/concurrency}. */
    private final List<String> options;
    private final Function<String, Optional<String>> values;

    MistypedOptions(Class<?> type, List<Class<? extends Annotation>> annotations, Function<String, Optional<String>> values) {
        this.type = type;
        this.prefix = asVariable(type.getName() + "/");
        this.options = annotations.stream().flatMap(annotation -> Stream.of(annotation.getDeclaredMethods()))
            .filter(option -> !option.getReturnType().isAnnotation())
            .map(option -> option.getDeclaringClass().getSimpleName() + "/" + option.getName()).sorted().toList();
        this.values = values;
    }

    List<String> warnings(Iterable<String> names) {
        // a server may list one environment variable under two names
        Map<String, String> warnings = new TreeMap<>();
        for (String name : names) {
            String variable = asVariable(name);
            Optional<String> advice = variable.startsWith(prefix) ? adviceOnOption(name, variable.substring(prefix.length()))
                : adviceOnClass(name);
            advice.flatMap(text -> values.apply(name).map(value -> "The property " + name + "=" + value + " is ignored. " + text))
                .ifPresent(warning -> warnings.putIfAbsent(variable, warning));
        }
        return List.copyOf(warnings.values());
    }

    private Optional<String> adviceOnOption(String name, String typed) {
        String nearest = Collections.min(options, Comparator.comparingInt(option -> slips(typed, option)));
        String meant = type.getName() + "/" + nearest;
        if (name.equals(meant) || (!name.contains("/") && typed.equals(asVariable(nearest)) && values.apply(meant).isPresent())) {
            return Optional.empty();
        }
        boolean lacksAnnotation = name.equals(type.getName() + nearest.substring(nearest.indexOf('/')));
        if (lacksAnnotation || Typos.slips(typed, asVariable(nearest)) <= MAX_SLIPS) {
            return Optional.of("Did you mean " + meant + "?");
        }
        List<String> siblings = options.stream()
            .filter(option -> typed.startsWith(asVariable(option.substring(0, option.indexOf('/') + 1)))).toList();
        // applications name their own properties after their classes too, but with dots
        return siblings.isEmpty() || name.startsWith(type.getName() + ".") || isOfAnotherLibrary(typed) ? Optional.empty()
            : Optional.of("The options are " + String.join(", ", siblings));
    }

    /** Counts the typos in an option. A correct name that lacks only its annotation has none. */
    private static int slips(String typed, String option) {
        return typed.equals(asVariable(option.substring(option.indexOf('/') + 1))) ? 0 : Typos.slips(typed, asVariable(option));
    }

    /** MicroProfile Fault Tolerance has a {@code @Retry} too, and names its properties in the same way. */
    private boolean isOfAnotherLibrary(String typed) {
        return Stream.<AnnotatedElement>concat(Stream.of(type), Stream.of(type.getMethods()))
            .flatMap(element -> Stream.of(element.getAnnotations())).map(Annotation::annotationType)
            .anyMatch(other -> !other.getPackageName().equals("dev.lockstep.worker.spi")
                && typed.startsWith(asVariable(other.getSimpleName() + "/")));
    }

    /** A system property may name a similar class of another application in the same server. */
    private Optional<String> adviceOnClass(String name) {
        String[] parts = name.split("/", 2);
        boolean isMeant = parts.length == 2 && options.contains(parts[1]) && (parts[0].equals(type.getSimpleName())
            || (Typos.slips(parts[0], type.getName()) <= MAX_SLIPS && System.getProperty(name) == null));
        return isMeant && type.getResource("/" + parts[0].replace('.', '/') + ".class") == null
            ? Optional.of("Did you mean " + type.getName() + "/" + parts[1] + "?") : Optional.empty();
    }

    private static String asVariable(String name) {
        return SEPARATOR.matcher(name.toUpperCase(Locale.ROOT)).replaceAll("_");
    }
}
