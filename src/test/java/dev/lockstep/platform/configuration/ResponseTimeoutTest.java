package dev.lockstep.platform.configuration;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResponseTimeoutTest {
    @ParameterizedTest
    @CsvSource({"100, '', 30", "30000, '', 30", "30001, '', 32", "60000, '', 62", "45000, 45, 45"})
    void followsALongDeadlineUnlessItIsConfigured(String statementMillis, String responseSeconds, long expected) {
        Settings settings = settings(statementMillis, responseSeconds);

        assertDoesNotThrow(() -> ResponseTimeout.check(settings));
        assertEquals(expected, ResponseTimeout.seconds(settings));
    }

    @Test
    void refusesAConfiguredTimeoutBelowTheDeadline() {
        Settings settings = settings("45001", "45");

        assertThrows(IllegalStateException.class, () -> ResponseTimeout.check(settings));
    }

    private static Settings settings(String statementMillis, String responseSeconds) {
        return Settings.of(Map.of("LOCKSTEP_STATEMENT_TIMEOUT_MS", statementMillis, "LOCKSTEP_PG_RESPONSE_TIMEOUT_S", responseSeconds));
    }
}
