package dev.lockstep.step;

import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import dev.lockstep.internal.Causes;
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
    /** The exceptions of the common JSON libraries, even if they are shaded, of JAXB, and of Spring's converters. */
    private static final Pattern OF_A_MAPPER = Pattern.compile("(.*\\.)?((fasterxml|tools|codehaus)\\.jackson|google\\.gson|xml\\.bind"
        + "|(jakarta|javax|org|groovy|minidev|vertx\\.core|springframework\\.boot)\\.json|kotlinx\\.serialization)\\..*"
        + "|.*MessageConversionException");
    /** Bean Validation throws exactly this class if a validator has thrown, as one that parses a value may. */
    private static final String OF_A_VALIDATOR = "jakarta.validation.ValidationException";
    /** Lockstep's own explanation, which quotes no value. Its cause comes from a converter of any kind. */
    private static final Pattern EXPLAINED = Pattern.compile("[\\w.]+: (the payload )?cannot be read as ");
    /** Lockstep's advice on a class, in which it repeats the mapper's. */
    private static final Pattern UNWRITABLE = Pattern.compile("[\\w.]+: (the payload )?cannot be written as JSON: ");
    /** Jackson adds these to a message, and a wrapper may repeat the message without them. */
    private static final Pattern LOCATION = Pattern.compile("(?s)(\\R| \\(through reference chain).*");

    private final @Nullable String error;
    private final @Nullable String causes;

    private AckError(@Nullable String error, @Nullable String causes) {
        this.error = error;
        this.causes = causes;
    }

    /**
     * Returns the exception's class and message, but not the message of a mapper. That quotes the payload, which some readers of errors may
     * not see. The text of a wrapper ends where it begins to repeat such a message.
     */
    public static String describe(Throwable failure) {
        String text = String.valueOf(failure.toString());
        List<Throwable> mapping = chain(failure).takeWhile(one -> !isExplained(one) && !UNWRITABLE.matcher(text(one)).lookingAt())
            .dropWhile(one -> !isOfAMapper(one)).toList();
        if (mapping.isEmpty()) {
            return text;
        }
        String instead = mapping.getFirst() instanceof MismatchedInputException mismatch ? ReadFailure.of(mismatch, "null").describe()
            : "(left out, because it may quote the payload)";
        if (isOfAMapper(failure)) {
            return failure.getClass().getName() + ": " + instead;
        }
        return mapping.stream().map(one -> LOCATION.matcher(Objects.toString(one.getMessage(), "").strip()).replaceFirst(""))
            .filter(quote -> !quote.isEmpty() && text.contains(quote)).map(text::indexOf).min(Integer::compare)
            .map(start -> text.substring(0, start) + instead).orElse(text);
    }

    /** Whether a mapping or a validator has failed, so that the exception or one of its causes may quote the payload. */
    public static boolean mayQuotePayload(Throwable failure) {
        return chain(failure).anyMatch(one -> isExplained(one) || isOfAMapper(one) || one.getClass().getName().equals(OF_A_VALIDATOR));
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
        boolean quotes = mayQuotePayload(failure);
        return chain(failure).skip(1)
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

    private static Stream<Throwable> chain(Throwable failure) {
        return Causes.of(failure).limit(1 + MAX_CAUSES);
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
