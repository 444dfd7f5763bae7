package dev.lockstep.step;

import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The error of an ack, and the causes that may follow it after a line {@code [causes]}. The server stores them apart, so that a search
 * finds the causes, but the reason of a dead letter does not depend on them. Lockstep's server and libraries use this class.
 */
@NullMarked
public final class AckError {
    private static final String SEPARATOR = "\n[causes]\n";
    private static final int MAX_CAUSES = 20;
    private static final int MAX_CHARACTERS_OF_A_CAUSE = 2000;
    /** The exceptions of Jackson, JSON-P, JSON-B, JAXB, Gson, org.json and Kotlin, and of Spring's converters. */
    private static final Pattern OF_A_MAPPER =
        Pattern.compile(".*\\.(jackson|json|xml\\.bind|gson)\\..*|kotlinx\\.serialization\\..*|.*MessageConversionException");
    /** Lockstep's own explanation, which quotes no value. Its cause comes from a converter of any kind. */
    private static final Pattern EXPLAINED = Pattern.compile("[\\w.]+: (the payload )?cannot be read as ");

    private final @Nullable String error;
    private final @Nullable String causes;

    private AckError(@Nullable String error, @Nullable String causes) {
        this.error = error;
        this.causes = causes;
    }

    /** Returns the text for an ack: the error, and the causes of the exception if it has any. */
    public static @Nullable String write(@Nullable String error, @Nullable Throwable failure) {
        return error == null || failure == null || failure.getCause() == null ? error
            : error + SEPARATOR + String.join("\n", causesOf(failure));
    }

    /** Splits the text of an ack. */
    public static AckError read(@Nullable String text) {
        int end = text == null ? -1 : text.indexOf(SEPARATOR);
        return text == null || end < 0 ? new AckError(text, null)
            : new AckError(text.substring(0, end), text.substring(end + SEPARATOR.length()));
    }

    /**
     * Describes each cause, the outermost first. If a mapping has failed, it gives only their classes: a mapper's message quotes the
     * payload, and so may the exceptions around it.
     */
    public static List<String> causesOf(Throwable failure) {
        List<Throwable> chain = Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(1 + MAX_CAUSES).toList();
        boolean quotes = chain.stream().anyMatch(one -> isExplained(one) || isOfAMapper(one));
        return chain.stream().skip(1)
            .map(cause -> "Caused by: " + (quotes && !isExplained(cause) ? cause.getClass().getName() : text(cause))).toList();
    }

    /** Null if the ack has none. */
    public @Nullable String error() {
        return error;
    }

    /** The causes, or the given text if the ack names none. */
    public @Nullable String causesOr(@Nullable String other) {
        return causes == null ? other : causes;
    }

    private static boolean isOfAMapper(Throwable thrown) {
        return JsonTree.withSupertypes(thrown.getClass()).anyMatch(type -> OF_A_MAPPER.matcher(type.getName()).matches());
    }

    private static boolean isExplained(Throwable thrown) {
        return thrown instanceof IllegalArgumentException && EXPLAINED.matcher(text(thrown)).lookingAt();
    }

    private static String text(Throwable thrown) {
        try {
            String text = thrown.toString();
            return text.substring(0, Math.min(text.length(), MAX_CHARACTERS_OF_A_CAUSE));
        } catch (RuntimeException ofItsMessage) {
            return thrown.getClass().getName();
        }
    }
}
