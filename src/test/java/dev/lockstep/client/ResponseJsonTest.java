package dev.lockstep.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.management.ThreadMXBean;
import dev.lockstep.step.Json;
import java.lang.management.ManagementFactory;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class ResponseJsonTest {
    private static final List<String> PAYLOADS = List.of("null", "true", "-0.10E+400", "123456789012345678901234567890", "\"\"", "{}",
        "\"\\\\\"", "\"\\\\\\\"}\"", "\"ü😀\\ud83d\\u0000\"", "{ \"data\" :\t[1 ,\r\n{\"]\":\"{\"}], \"\\\"\":\"\\\\\" }",
        "[".repeat(Json.MAX_DEPTH) + "]".repeat(Json.MAX_DEPTH));

    private final ObjectMapper jackson = new ObjectMapper();

    @Test
    void keepsPayloadsAsTheyAreWritten() {
        for (String payload : PAYLOADS) {
            for (String space : List.of("", " \n\t\r")) {
                JsonNode message = ResponseJson.read("_{_\"messages\"_:_[_{\"data\"_:_%s_,_\"value\":%1$s_}_]_}_".replace("_", space)
                    .formatted(payload)).at("/messages/0");

                assertEquals(payload, ResponseJson.value(message.get("data")).text());
                assertEquals(payload, ResponseJson.value(message.get("value")).text());
            }
        }
    }

    /** The parser reads a long text in parts of 4,000 characters. */
    @Test
    void keepsPayloadsAtEveryPlaceOfALongResponse() {
        for (String payload : PAYLOADS) {
            for (int shift = 35_900; shift < 36_010; shift++) {
                JsonNode read = ResponseJson.read("{\"id\":\"%s\",\"data\":%s,\"value\": %2$s}".formatted("x".repeat(shift), payload));

                assertEquals(List.of(payload, payload), List.of(read.get("data").textValue(), read.get("value").textValue()));
            }
        }
    }

    @Test
    void readsAllElseAsJacksonDoes() throws Exception {
        Random random = new Random(1);
        List<String> parts = List.of("\\", "\"", "/", "\n", "\0", "}", "]", ",", ":", "u", "ü", "😀", " ");
        for (int i = 0; i < 2000; i++) {
            String text = random.ints(i % 9, 0, parts.size()).mapToObj(parts::get).collect(Collectors.joining());
            Object all = Map.of(text, List.of(text, random.nextLong(), 0.25, true, false, List.of(), Map.of()), "data", Map.of(text, text));
            JsonNode read = ResponseJson.read(jackson.writeValueAsString(all));

            assertEquals(jackson.valueToTree(all).get(text).toString(), read.get(text).toString());
            assertEquals(jackson.writeValueAsString(Map.of(text, text)), read.get("data").textValue());
        }
        assertTrue(ResponseJson.read("{\"a\":null}").get("a").isNull());
    }

    @Test
    void findsNothingInABodyThatIsCutOff() {
        for (String payload : PAYLOADS) {
            String body = "{\"n\":12,\"messages\":[{\"id\":\"a\\\"\",\"data\":" + payload + "}]}";
            for (int length = 0; length < body.length(); length++) {
                assertTrue(ResponseJson.read(body.substring(0, length)).isMissingNode(), body.substring(0, length));
            }
        }
    }

    @Test
    void findsNothingInWhatIsNoJsonObject() {
        for (String body : List.of(" ", "<html>", "[{}]", "\"a\"", "{a:1}", "{\"a\" 1}", "{\"a\":}", "{\"a\":1,}", "{,\"a\":1}",
                "{\"a\":1 \"b\":2}", "{\"a\":[1,]}", "{\"a\":[1 2]}", "{\"a\":[1}}", "{\"a\":nope}", "{\"a\":\"\\x\"}", "{\"data\":}",
                "{\"a\":" + "[".repeat(100_000) + "]".repeat(100_000) + "}")) {
            assertTrue(ResponseJson.read(body).isMissingNode(), body);
        }
        assertFalse(ResponseJson.read("{\"a\":" + "[".repeat(200) + "]".repeat(200) + "}").isMissingNode());
    }

    @Test
    void readsEachFormOfATime() {
        for (String time : List.of("2026-02-28T23:59:58.000123Z", "1969-12-31T01:02:03.999999Z", "2026-02-28T23:59:58.123Z",
                "2026-02-28T23:59:58.123456+00:00", "2026-02-28T23:59:58+02:00")) {
            assertEquals(OffsetDateTime.parse(time).toInstant(), StepJson.instant(ResponseJson.read("{\"at\":\"" + time + "\"}"), "at"));
        }
    }

    @Test
    void copiesALargePayloadOnce() {
        String body = "{\"data\":{\"text\":\"" + "x".repeat(1 << 22) + "\"}}";
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        ResponseJson.read(body);

        long before = threads.getCurrentThreadAllocatedBytes();
        ResponseJson.read(body);
        long allocated = threads.getCurrentThreadAllocatedBytes() - before;

        assertTrue(allocated < 1.5 * body.length(), allocated + " bytes");
    }
}
