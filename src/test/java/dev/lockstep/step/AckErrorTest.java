package dev.lockstep.step;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.step.json.RuleException;
import jakarta.validation.ValidationException;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AckErrorTest {
    private static String causes(Throwable cause) {
        AckError report = AckError.read(AckError.write("failed", new IllegalStateException("own", cause)));
        assertEquals("failed", report.error());
        return report.causesOr("none");
    }

    @Test
    void addsNothingWithoutACause() {
        assertEquals("failed", AckError.write("failed", new IllegalStateException()));
        assertEquals("none", causes(null));
    }

    @Test
    void keepsLockstepsExplanationButNotTheTextOfAnyConverter() {
        assertEquals("Caused by: java.lang.IllegalArgumentException: cannot be read as Order\nCaused by: java.io.IOException",
            causes(new IllegalArgumentException("cannot be read as Order", new IOException("secret"))));
    }

    @Test
    void tellsAnApplicationsExceptionFromThatOfAMapper() {
        assertEquals(RuleException.class.getName() + ": too old", AckError.describe(new RuleException("too old")));
        Stream.of(new jakarta.json.JsonException("secret"), new jakarta.json.bind.JsonbException("secret"),
                new org.json.JSONException("secret"), new com.google.gson.JsonSyntaxException("secret"),
                new com.fasterxml.jackson.core.JsonParseException("secret"), new tools.jackson.core.exc.StreamReadException("secret"))
            .map(AckError::describe).forEach(text -> assertTrue(text.endsWith("may quote the payload)"), text));
    }

    @Test
    void leavesOutWhatAValidatorHasThrown() {
        assertEquals("Caused by: jakarta.validation.ValidationException\nCaused by: java.lang.NumberFormatException",
            causes(new ValidationException("cannot call isValid", new NumberFormatException("secret"))));
    }

    @Test
    void limitsLongTextsAndACircleOfCauses() {
        Exception first = new Exception("x".repeat(100_000));
        first.initCause(new Exception(first));
        assertTrue(causes(first).length() < 41_000);
    }

    static class BrokenException extends Exception {
        private static final long serialVersionUID = 1;

        @Override
        public String getMessage() {
            throw new IllegalStateException();
        }
    }

    @Test
    void namesACauseWhoseMessageFails() {
        assertEquals("Caused by: " + BrokenException.class.getName(), causes(new BrokenException()));
    }
}
