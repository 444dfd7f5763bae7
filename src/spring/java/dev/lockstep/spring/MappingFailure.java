package dev.lockstep.spring;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A failure of Jackson 2 or 3 to read a payload. Its description quotes no value, because some roles may read errors but not payloads.
 *
 * @param target the type that Jackson wanted to read, if it says so
 */
@NullMarked
record MappingFailure(Throwable failure, List<Place> path, @Nullable Class<?> target) {
    private static final String FEATURES = "spring.jackson.deserialization.";

    /** One step of the path. An element of a list has no {@code name}, and the name of a map's entry is data. */
    record Place(@Nullable Object owner, @Nullable String name, String description) {
        String shown() {
            return owner instanceof Map<?, ?> map ? map.getClass().getName() + "[*]" : description;
        }
    }

    String describe() {
        return failure.getClass().getSimpleName()
            + (path.isEmpty() ? "" : path.stream().map(Place::shown).collect(Collectors.joining("->", " at ", "")))
            + explanation().map(text -> ": " + text).orElse("");
    }

    /** Both versions of Jackson use the same names for their exceptions, and tell some causes apart only by their messages. */
    private Optional<String> explanation() {
        String kind = failure.getClass().getSimpleName();
        String message = String.valueOf(failure.getMessage());
        if (message.startsWith("Cannot map `null` into type")) {
            return Optional.of(field() + " is missing or null, but its type is primitive. Use a wrapper type, or set " + FEATURES
                + "fail-on-null-for-primitives=false");
        }
        if (message.startsWith("Missing required creator property")) {
            return Optional.of(field() + " is missing. Make it optional");
        }
        if (message.startsWith("Missing creator property")) {
            return Optional.of(field() + " is missing. Set " + FEATURES + "fail-on-missing-creator-properties=false");
        }
        if (kind.equals("UnrecognizedPropertyException")) {
            return Optional.of(field() + " is unknown. Add it, or set " + FEATURES + "fail-on-unknown-properties=false");
        }
        if (kind.equals("InvalidFormatException") && target != null && target.isEnum()) {
            return Optional.of("the enum " + target.getSimpleName() + " has no such constant. Deploy a listener that has it, and replay"
                + " the message");
        }
        return Optional.ofNullable(target).map(type -> field() + " does not fit the type " + type.getTypeName());
    }

    private String field() {
        Place last = path.isEmpty() ? null : path.get(path.size() - 1);
        return last == null || last.name() == null || last.owner() instanceof Map ? "the value" : "the field " + last.name();
    }
}
