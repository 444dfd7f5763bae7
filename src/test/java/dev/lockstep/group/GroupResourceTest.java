package dev.lockstep.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.lockstep.group.GroupBrowseRepository.Lagging;
import dev.lockstep.group.GroupResource.Subscription;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class GroupResourceTest {
    private static Instant seekTarget(String body) {
        return GroupResource.seekTarget(body.getBytes(StandardCharsets.UTF_8));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " \r\n\t", "{\"toEnd\":true}", "{\"toEnd\":true,\"timestamp\":\"1970-01-01T00:00:00Z\"}",
        "{\"toEnd\":true,\"timestamp\":\"nonsense\"}"})
    void seeksToTheEnd(String body) {
        assertNull(seekTarget(body));
    }

    @ParameterizedTest
    @CsvSource({"1970-01-01T00:00:00Z, 1970-01-01T00:00:00Z", "2026-10-02T11:14:03.512887+02:00, 2026-10-02T09:14:03.512887Z",
        "2026-10-02T09:14:03.512887001Z, 2026-10-02T09:14:03.512888Z", "2026-10-02T09:14:03.5Z, 2026-10-02T09:14:03.5Z"})
    void roundsInstantsUpToMicroseconds(String sent, Instant expected) {
        assertEquals(expected, seekTarget("{\"timestamp\":\"%s\"}".formatted(sent)));
        assertEquals(expected, seekTarget("{\"toEnd\":false,\"timestamp\":\"%s\"}".formatted(sent)));
        assertEquals(expected, new Subscription(sent).from());
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", "{\"toEnd\":false}", "{\"toEnd\":null,\"timestamp\":null}", "[]", "null", "5"})
    void refusesASeekWithoutATarget(String body) {
        assertEquals("Must specify toEnd=true or a timestamp", assertThrows(Refusal.class, () -> seekTarget(body)).getMessage());
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"timestamp\":\"yesterday\"}", "{\"timestamp\":5}", "{\"timestamp\":\"\"}", "{\"toEnd\":\"true\"}", "{\"toEnd\":1}",
        "{", "{} {}"})
    void refusesASeekToAnInvalidTarget(String body) {
        assertEquals(ErrorCode.BAD_REQUEST, assertThrows(Refusal.class, () -> seekTarget(body)).code());
    }

    @Test
    void refusesEmptyAndLongNames() {
        assertEquals(ErrorCode.BAD_REQUEST, refusalOfNames("", "q", null));
        assertEquals(ErrorCode.BAD_REQUEST, refusalOfNames("g", "", null));
        assertEquals(ErrorCode.BAD_REQUEST, refusalOfNames("g", "q", ""));
        assertEquals(ErrorCode.NAME_TOO_LONG, refusalOfNames("g".repeat(411), "q", null));
        GroupResource.requireNames("g".repeat(410), "q", null);
    }

    private static ErrorCode refusalOfNames(String group, String queue, String partition) {
        return assertThrows(Refusal.class, () -> GroupResource.requireNames(group, queue, partition)).code();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "yesterday", "2026-01-01T25:00:00"})
    void refusesASubscriptionWithoutAnInstant(String timestamp) {
        assertEquals("subscriptionTimestamp must be an ISO-8601 instant, such as 2026-10-01T09:00:00Z",
            assertThrows(Refusal.class, () -> new Subscription(timestamp).from()).getMessage());
    }

    @ParameterizedTest
    @CsvSource({", 3600", "'', 3600", "60, 60", "0, 0", "-1, -1"})
    void theMinimumLagIsAnHourByDefault(String text, long seconds) {
        assertEquals(seconds, GroupResource.minLag(text));
    }

    @ParameterizedTest
    @ValueSource(strings = {"x", "1.5", "1h"})
    void refusesAMinimumLagThatIsNoInteger(String text) {
        assertEquals("minLagSeconds must be an integer", assertThrows(Refusal.class, () -> GroupResource.minLag(text)).getMessage());
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "17, 0", "18, 0.01", "3600, 1", "5400, 1.5", "4000, 1.11"})
    void roundsTheLagInHoursToTwoDecimals(long seconds, double hours) {
        assertEquals(hours, new Lagging("g", "q", "p", "1", null, "queen", 1, seconds, null, null).lagHours());
    }
}
