package dev.lockstep.push;

import static dev.lockstep.message.MessageSamples.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.lockstep.jms.broker.PendingSend;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.LimitRefusal;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.input.Warnings;
import dev.lockstep.step.Json;
import dev.lockstep.step.Push;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The items of contract sections A.1 and B.1. */
class PushItemParserTest {
    private static Push parse(String item) {
        return new PushItemParser(ErrorCode.BAD_BODY).parse(json(item), "item at index 3");
    }

    private static Refusal refusal(ErrorCode onFailure, String item) {
        return assertThrows(Refusal.class, () -> new PushItemParser(onFailure).parse(json(item), "item at index 3"));
    }

    private static void refused(String message, String item) {
        for (ErrorCode code : new ErrorCode[] {ErrorCode.BAD_BODY, ErrorCode.BAD_REQUEST}) {
            Refusal refusal = refusal(code, item);
            assertEquals(code, refusal.code());
            assertNotEquals(LimitRefusal.class, refusal.getClass());
            assertEquals("item at index 3" + message, refusal.getMessage());
        }
    }

    private static void beyondLimit(ErrorCode code, String item) {
        assertEquals(code, assertInstanceOf(LimitRefusal.class, refusal(ErrorCode.BAD_BODY, item)).code());
    }

    @Test
    void readsAQueueAndAPayload() {
        assertEquals(new Push("q", "Default", null, null, Json.checked("1")), parse("{'queue':'q','payload':1}"));
    }

    @Test
    void readsNullAsAbsent() {
        assertEquals(new Push("q", "Default", null, null, Json.checked("1")),
            parse("{'queue':'q','payload':1,'partition':null,'transactionId':null,'traceId':null}"));
    }

    @Test
    void readsAllFields() {
        UUID trace = UUID.fromString("7d444840-9dc0-11d1-b245-5ffdce74fad2");
        assertEquals(new Push(" q ", "p/1", "t 1", trace, Json.checked("{\"a\": 1}")),
            parse("{'queue':' q ','partition':'p/1','transactionId':'t 1','traceId':'7d444840-9dc0-11d1-b245-5ffdce74fad2','payload':{'a': 1}}"));
    }

    @Test
    void readsAnEmptyPartitionAsDefault() {
        assertEquals("Default", parse("{'queue':'q','payload':1,'partition':''}").partition());
    }

    @Test
    void readsAnEmptyTransactionIdAsNone() {
        assertEquals(Push.to("q", 1), parse("{'queue':'q','payload':1,'transactionId':''}"));
        assertEquals(Push.to("q", 1), Push.to("q", 1).transactionId(""));
    }

    @Test
    void ignoresUnknownFields() {
        assertEquals(new Push("q", "Default", null, null, Json.checked("1")),
            parse("{'queue':'q','payload':1,'producerSub':'mallory','colour':[],'x':{}}"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"null", "true", "0", "''", "[]", "{}", "'\\u0000'", "1e400", "1234567890123456789012345678901234567890",
        "[ 1.10 , {'b':1,'a':2} ]"})
    void keepsThePayloadAsItWasSent(String payload) {
        assertEquals(payload.replace('\'', '"'), parse("{'queue':'q','payload': " + payload + " }").payload().text());
    }

    @ParameterizedTest
    @ValueSource(strings = {"5", "'x'", "null", "[]", "true"})
    void refusesAnItemThatIsNoObject(String item) {
        refused(" is not an object", item);
    }

    @ParameterizedTest
    @ValueSource(strings = {"{'payload':1}", "{'queue':null,'payload':1}", "{'queue':'','payload':1}", "{}"})
    void requiresAQueue(String item) {
        refused(": queue is required", item);
    }

    @Test
    void requiresAPayload() {
        refused(": payload is required", "{'queue':'q'}");
    }

    @ParameterizedTest
    @CsvSource({"queue", "partition", "transactionId"})
    void requiresStringsWithoutNul(String field) {
        String others = "'queue':'q','payload':1,";
        for (String value : new String[] {"5", "true", "[]", "{}"}) {
            refused(": " + field + " must be a string", "{" + others + "'" + field + "':" + value + "}");
        }
        refused(": " + field + " holds a NUL", "{" + others + "'" + field + "':'a\\u0000b'}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"'no uuid'", "''", "5", "{}", "'7d4448409dc011d1b2455ffdce74fad2'"})
    void ignoresATraceIdThatIsNoUuid(String trace) {
        assertNull(parse("{'queue':'q','payload':1,'traceId':" + trace + "}").traceId());
    }

    @Test
    void limitsATransactionIdTo65535Bytes() {
        for (String character : new String[] {"t", "\u00e9", "\u20ac", "\ud83d\ude80"}) {
            int width = character.getBytes(java.nio.charset.StandardCharsets.UTF_8).length;
            String longest = character.repeat(65_535 / width) + "x".repeat(65_535 % width);
            assertEquals(longest, parse("{'queue':'q','payload':1,'transactionId':'" + longest + "'}").transactionId());
            beyondLimit(ErrorCode.BAD_REQUEST, "{'queue':'q','payload':1,'transactionId':'" + longest + "x'}");
        }
    }

    @ParameterizedTest
    @CsvSource({"x,11,400", "x,404,7", "\u00e9,5,200", "\ud83d\ude80,2,100"})
    void limitsNamesTo411BytesTogether(String character, int queue, int partition) {
        String left = character.repeat(queue);
        String right = character.repeat(partition);
        int remaining = 411 - (left + right).getBytes(java.nio.charset.StandardCharsets.UTF_8).length;
        String item = "{'queue':'" + left + "','payload':1,'partition':'" + right + "%s'}";
        assertEquals(right + "x".repeat(remaining), parse(item.formatted("x".repeat(remaining))).partition());
        beyondLimit(ErrorCode.NAME_TOO_LONG, item.formatted("x".repeat(remaining + 1)));
    }

    @Test
    void countsTheNameOfTheDefaultPartition() {
        assertEquals(404, parse("{'queue':'" + "q".repeat(404) + "','payload':1}").queue().length());
        beyondLimit(ErrorCode.NAME_TOO_LONG, "{'queue':'" + "q".repeat(405) + "','payload':1}");
    }

    @Test
    void aJmsSendThatExpiresBeforeItsCommitIsWarnedOfNoDelayThatItLacks() {
        Push sent = Push.to("q", 1).ttl(Duration.ofSeconds(1));

        assertEquals(List.of(), warningsAfterTwoSeconds(sent));
        assertEquals(1, warningsAfterTwoSeconds(sent.delay(Duration.ofHours(1))).size());
    }

    private static List<String> warningsAfterTwoSeconds(Push sent) {
        Push atCommit = PendingSend.pushes(List.of(new PendingSend(sent, System.nanoTime() - Duration.ofSeconds(2).toNanos()))).get(0);
        return Warnings.of(() -> new PushItemParser(ErrorCode.BAD_BODY).check(atCommit, "item at index 0"));
    }
}
