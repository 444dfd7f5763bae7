package dev.lockstep.platform.rest;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import java.time.Instant;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ParametersTest {
    @ParameterizedTest
    @CsvSource({",, 100, 0", "'','', 100, 0", "1, 0, 1, 0", "0, -1, 1, 0", "-5, 7, 1, 7", "1000, 1, 1000, 1", "1001, 1, 1000, 1",
        "9223372036854775807, 9223372036854775807, 1000, 9223372036854775807"})
    void usesTheNearestNumberInsideTheBoundsOfAPage(String limit, String offset, long expectedLimit, long expectedOffset) {
        assertEquals(new Page(expectedLimit, expectedOffset), Page.of(limit, offset, 100, 1000));
    }

    @ParameterizedTest
    @ValueSource(strings = {"x", "1.5", "1e3", "9223372036854775808", "0x10"})
    void refusesAPageThatIsNotANumber(String text) {
        Refusal refusal = assertThrows(Refusal.class, () -> Page.of(text, null, 100, 1000));
        assertEquals(ErrorCode.BAD_REQUEST, refusal.code());
        assertEquals("limit must be an integer", refusal.getMessage());
        assertThrows(Refusal.class, () -> Page.of(null, text, 100, 1000));
    }

    @Test
    void readsNamesAndInstants() {
        assertNull(Parameters.name(null));
        assertNull(Parameters.name(""));
        assertEquals(" a ", Parameters.name(" a "));
        assertThrows(Refusal.class, () -> Parameters.name("a\0b"));
        assertNull(Parameters.instant("from", ""));
        assertEquals(Instant.parse("2026-01-01T00:00:00Z"), Parameters.instant("from", "2026-01-01T01:00:00+01:00"));
        assertThrows(Refusal.class, () -> Parameters.instant("from", "yesterday"));
    }

    @Test
    void acceptsOnlyDigitsAsPartitionId() {
        assertEquals(42, Parameters.partitionId("42").orElseThrow());
        assertEquals(Long.MAX_VALUE, Parameters.partitionId("9223372036854775807").orElseThrow());
        for (String invalid : new String[] {"", "abc", "-1", "+1", "1 ", "9223372036854775808", "1".repeat(30), "\u0661"}) {
            assertTrue(Parameters.partitionId(invalid).isEmpty(), invalid);
        }
    }

    @Test
    void acceptsOnlyTheFullFormOfAUuid() {
        UUID id = UUID.fromString("0199a7c2-5e1b-7f3a-8c21-4d9e0b6a1f37");
        assertEquals(id, Parameters.uuid(id.toString().toUpperCase()).orElseThrow());
        for (String invalid : new String[] {"", "1", "1-1-1-1-1", "0199a7c2-5e1b-7f3a-8c21-4d9e0b6a1f3g"}) {
            assertTrue(Parameters.uuid(invalid).isEmpty(), invalid);
        }
    }
}
