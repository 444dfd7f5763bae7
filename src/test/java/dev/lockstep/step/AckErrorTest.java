package dev.lockstep.step;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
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
