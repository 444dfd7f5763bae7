package dev.lockstep.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.step.Ack;
import dev.lockstep.step.Json;
import dev.lockstep.step.Push;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScheduleDefinitionTest {
    private static final String REST = ",\"queue\":\"q\",\"payload\":1}";

    private static ScheduleDefinition parse(String body) {
        return ScheduleDefinition.parse("s", body.getBytes(StandardCharsets.UTF_8));
    }

    private static Refusal refusal(String name, String body) {
        return assertThrows(Refusal.class, () -> ScheduleDefinition.parse(name, body.getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void readsEachField() {
        assertEquals(new ScheduleDefinition("s", new Timing("0 2 * * *", null, ZoneId.of("Europe/Berlin"), Instant.parse("2026-01-01T00:00:00Z"),
                Instant.parse("2027-01-01T00:00:00Z")), new Push("q", "p", null, null, Json.checked("{\"a\": 1.0}")), false, "g", 3, true),
            parse("""
                {"cron":"0 2 * * *","timeZone":"Europe/Berlin","from":"2026-01-01T01:00:00+01:00","until":"2027-01-01T00:00:00Z","queue":"q",
                 "partition":"p","payload":{"a": 1.0},"overlap":false,"consumerGroup":"g","missed":3,"paused":true}"""));
    }

    /** New York has no 02:30 on March 11, and 01:30 twice on November 4. */
    @ParameterizedTest
    @CsvSource({"2040-03-01, 2040-03-01T05:00:00Z", "2040-07-01 09:00, 2040-07-01T13:00:00Z", "2040-03-11T02:30, 2040-03-11T07:00:00Z",
        "2040-11-04T01:30, 2040-11-04T05:30:00Z", "2040-03-01T00:00Z, 2040-03-01T00:00:00Z", "2040-03-01 00:00 utc, 2040-03-01T00:00:00Z",
        "2040-03-01T00:00+02, 2040-02-29T22:00:00Z"})
    void readsATimeWithoutAnOffsetInItsZone(String typed, Instant meant) {
        for (String timing : new String[] {"{\"cron\":\"0 21 * * *\"", "{\"everySeconds\":60"}) {
            String inNewYork = timing + ",\"timeZone\":\"America/New_York\",";

            assertEquals(meant, parse(inNewYork + "\"from\":\"" + typed + '"' + REST).timing().from());
            assertEquals(meant, parse(inNewYork + "\"until\":\"" + typed + '"' + REST).timing().until());
        }
    }

    @Test
    void hasDefaults() {
        ScheduleDefinition definition = parse("{\"everySeconds\":60,\"timeZone\":null" + REST);

        assertEquals(new Timing(null, 60L, ZoneId.of("UTC"), null, null), definition.timing());
        assertEquals(Push.DEFAULT_PARTITION, definition.message().partition());
        assertEquals(Ack.QUEUE_MODE, definition.consumerGroup());
        assertTrue(definition.overlap());
        assertEquals(1, definition.missed());
        assertNull(definition.paused());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "{\"cron\":5 | cron must be a string without a NUL", "{\"everySeconds\":1.5 | everySeconds must be an integer",
        "{\"everySeconds\":60,\"timezone\":\"CET\" | there is no field timezone", "{\"everySeconds\":60,\"timeZone\":\"Mars\" | there is no time zone Mars",
        "{\"everySeconds\":60,\"from\":\"today\" | from must be an ISO-8601 instant, such as 2026-10-01T09:00:00Z", "{\"everySeconds\":60,\"overlap\":\"no\" | overlap must be true or false",
        "{\"everySeconds\":60,\"missed\":-1 | missed must be 0 to 1000", "{\"everySeconds\":60,\"missed\":1001 | missed must be 0 to 1000",
        "{\"everySeconds\":60,\"from\":\"2027-01-01T00:00:00Z\",\"until\":\"2027-01-01T00:00:00Z\" | until must be after from",
        "{\"everySeconds\":60,\"missed\":4294967296 | missed must be 0 to 1000", "{\"missed\":1 | a schedule needs either cron or everySeconds"})
    void refusesWhatIsWrong(String start, String why) {
        Refusal refused = refusal("s", start + REST);

        assertEquals("BAD_REQUEST " + why, refused.code() + " " + refused.getMessage());
    }

    @Test
    void needsAnObjectWithAQueueAndAPayload() {
        assertEquals(ErrorCode.BAD_REQUEST, refusal("s", "[]").code());
        assertEquals(ErrorCode.BAD_REQUEST, refusal("s", "{\"everySeconds\":60,\"payload\":1}").code());
        assertEquals(ErrorCode.BAD_REQUEST, refusal("s", "{\"everySeconds\":60,\"queue\":\"q\"}").code());
    }

    @Test
    void limitsTheLengthOfNamesAndPayloads() {
        String body = "{\"everySeconds\":60" + REST;
        ScheduleDefinition.parse("é".repeat(205), body.getBytes(StandardCharsets.UTF_8));
        assertEquals(ErrorCode.NAME_TOO_LONG, refusal("é".repeat(206), body).code());

        String group = "{\"everySeconds\":60,\"consumerGroup\":\"%s\"" + REST;
        assertEquals(410, parse(group.formatted("g".repeat(410))).consumerGroup().length());
        assertEquals(ErrorCode.NAME_TOO_LONG, refusal("s", group.formatted("g".repeat(411))).code());

        String payload = "{\"everySeconds\":60,\"missed\":1000,\"queue\":\"q\",\"payload\":\"%s\"}";
        assertEquals(1000, parse(payload.formatted("x".repeat(65_534))).missed());
        assertEquals(ErrorCode.TOO_LARGE, refusal("s", payload.formatted("x".repeat(65_535))).code());
    }
}
