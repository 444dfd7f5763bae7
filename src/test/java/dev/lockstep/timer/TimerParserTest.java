package dev.lockstep.timer;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.github.luben.zstd.Zstd;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.LimitRefusal;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.json.JsonValue;
import dev.lockstep.step.Timer;
import dev.lockstep.step.Timer.Cancel;
import dev.lockstep.step.Timer.Schedule;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TimerParserTest {
    private static final TimerParser.Limits ROUTE = new TimerParser.Limits(3, 1000, 6);
    private static final String GOOD = "'op':'schedule','queue':'q','timerKey':'k','delayMs':5,'txn':'t','payload':'MQ=='";

    @Test
    void readsScheduleWithDefaults() {
        Schedule read = assertInstanceOf(Schedule.class, inStep("{" + GOOD + "}").get(0));

        assertEquals("q", read.queue());
        assertEquals("k", read.timerKey());
        assertEquals("Default", read.partition());
        assertEquals(5000, read.delay().toNanos() / 1000);
        assertEquals("t", read.transactionId());
        assertArrayEquals(bytes("1"), read.payload());
    }

    @Test
    void readsRescheduleAsSchedule() {
        assertInstanceOf(Schedule.class, inStep("{" + with("op", "'reschedule'") + "}").get(0));
    }

    @Test
    void readsCancelWithQueueAndKeyOnly() {
        Cancel read = assertInstanceOf(Cancel.class, inStep("{'op':'cancel','queue':'q','timerKey':'k'}").get(0));

        assertNull(read.transactionId());
        assertEquals("t", inStep("{'op':'cancel','queue':'q','timerKey':'k','txn':'t'}").get(0).transactionId());
        assertInstanceOf(Cancel.class, onRoute("{'op':'cancel','queue':'q','timerKey':'k','delayMs':'no','payload':5}").get(0));
    }

    @ParameterizedTest
    @ValueSource(strings = {"partition", "payloadZstd", "encrypted"})
    void readsNullAsAbsent(String field) {
        assertEquals("Default", ((Schedule) inStep("{" + with(field, "null") + "}").get(0)).partition());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
        "op|absent|unknown operation NULL", "op|'snooze'|unknown operation 'snooze'", "op|5|unknown operation '5'",
        "op|'Cancel'|unknown operation 'Cancel'",
        "messageId|'x'|the field 'messageId' is the server's own", "message_id|null|the field 'message_id' is the server's own",
        "producer_sub|'x'|the field 'producer_sub' is the server's own", "tenant|'x'|the field 'tenant' is the server's own",
        "tenantId|'x'|the field 'tenantId' is the server's own", "tenant_id|'x'|the field 'tenant_id' is the server's own",
        "deliverAt|'x'|the field 'deliverAt' is the server's own", "deliver_at|'x'|the field 'deliver_at' is the server's own",
        "delaySeconds|1|the field 'delaySeconds' is the server's own", "delay_seconds|1|the field 'delay_seconds' is the server's own",
        "attempts|0|the field 'attempts' is the server's own", "claimToken|'x'|the field 'claimToken' is the server's own",
        "claim_token|'x'|the field 'claim_token' is the server's own", "claimedUntil|'x'|the field 'claimedUntil' is the server's own",
        "queue|absent|queue is required", "queue|''|queue is required", "queue|5|queue is required", "queue|null|queue is required",
        "queue|'a\\u0000'|queue holds a NUL",
        "timerKey|absent|timerKey is required", "timerKey|''|timerKey is required", "timerKey|7|timerKey is required",
        "timerKey|'\\u0000'|timerKey holds a NUL",
        "partition|''|partition must be a string that is not empty", "partition|5|partition must be a string that is not empty",
        "partition|'\\u0000'|partition holds a NUL",
        "delayMs|absent|delayMs is required and must be a number", "delayMs|'5'|delayMs is required and must be a number",
        "delayMs|null|delayMs is required and must be a number", "delayMs|true|delayMs is required and must be a number",
        "txn|absent|txn is required", "txn|''|txn is required", "txn|5|txn is required", "txn|'\\u0000'|txn holds a NUL",
        "payload|absent|payload is required and must be a base64 string", "payload|null|payload is required and must be a base64 string",
        "payload|5|payload is required and must be a base64 string", "payload|'***'|payload is not base64",
        "payloadZstd|'yes'|payloadZstd must be a boolean", "payloadZstd|1|payloadZstd must be a boolean",
        "encrypted|'yes'|encrypted must be a boolean"})
    void checksEachFieldInAStep(String field, String value, String message) {
        Refusal refusal = assertThrows(Refusal.class, () -> inStep("{" + GOOD.replace("'k'", "'first'") + "}",
            "{" + with(field, value) + "}"));

        assertEquals(ErrorCode.BAD_REQUEST, refusal.code());
        assertEquals("QTIMER op 1: " + message, refusal.getMessage());
    }

    @ParameterizedTest
    @ValueSource(strings = {"producerSub", "_tenant", "_", "_x"})
    void refusesServerFieldsWithTheirOwnCode(String field) {
        assertRefused(ErrorCode.TIMERS_SERVER_OWNED_FIELD, () -> inStep("{" + with(field, "null") + "}"));
        assertRefused(ErrorCode.TIMERS_SERVER_OWNED_FIELD, () -> onRoute("{" + with(field, "null") + "}"));
        assertRefused(ErrorCode.TIMERS_SERVER_OWNED_FIELD,
            () -> inStep("{'op':'cancel','queue':'q','timerKey':'k','" + field + "':1}"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
        "queue|absent|TIMERS_QUEUE_REQUIRED", "queue|''|TIMERS_QUEUE_REQUIRED", "delayMs|absent|TIMERS_DELAY_REQUIRED",
        "delayMs|'1'|TIMERS_DELAY_REQUIRED", "delayMs|1000.001|TIMERS_HORIZON", "delayMs|1e99|TIMERS_HORIZON",
        "payload|absent|TIMERS_PAYLOAD_REQUIRED", "payload|5|TIMERS_PAYLOAD_REQUIRED", "payload|'*'|TIMERS_PAYLOAD_NOT_BASE64",
        "payload|'MTIzNDU2Nw=='|TIMERS_PAYLOAD_TOO_LARGE", "op|'snooze'|TIMERS_BAD_REQUEST", "timerKey|absent|TIMERS_BAD_REQUEST",
        "txn|absent|TIMERS_BAD_REQUEST", "partition|''|TIMERS_BAD_REQUEST", "deliverAt|'x'|TIMERS_BAD_REQUEST",
        "producer_sub|'x'|TIMERS_BAD_REQUEST", "encrypted|1|TIMERS_BAD_REQUEST"})
    void usesSpecificCodesOnTheRoute(String field, String value, ErrorCode code) {
        assertRefused(code, () -> onRoute("{" + with(field, value) + "}"));
    }

    @Test
    void refusesElementThatIsNotAnObject() {
        assertRefused(ErrorCode.BAD_REQUEST, () -> inStep("5"));
        assertRefused(ErrorCode.TIMERS_BAD_OP, () -> onRoute("null"));
    }

    @Test
    void checksRulesOfTheRouteFirst() {
        assertRefused(ErrorCode.TIMERS_PAYLOAD_REQUIRED, () -> onRoute("{" + with("payload", "absent").replace("'t'", "5") + "}"));
        assertRefused(ErrorCode.BAD_REQUEST, () -> inStep("{'op':'x','_y':1}"));
        assertRefused(ErrorCode.TIMERS_SERVER_OWNED_FIELD, () -> onRoute("{'op':'x','_y':1}"));
    }

    @Test
    void reportsTheFirstInvalidElement() {
        Refusal refusal = assertThrows(Refusal.class, () -> onRoute("{" + with("txn", "5") + "}", "5"));

        assertEquals("QTIMER op 0: txn is required", refusal.getMessage());
    }

    @Test
    void acceptsValuesAtTheLimitsOfTheRoute() {
        Schedule read = (Schedule) onRoute("{" + with("delayMs", "1000.000").replace("MQ==", "MTIzNDU2") + "}").get(0);

        assertEquals(1_000_000, read.delay().toNanos() / 1000);
        assertEquals(6, read.payload().length);
    }

    @Test
    void limitsOperationsOnlyOnTheRoute() {
        String[] four = {op("a"), op("b"), op("c"), op("d")};

        assertEquals(3, onRoute(Arrays.copyOf(four, 3)).size());
        assertEquals(4, inStep(four).size());
        Refusal refusal = assertThrows(Refusal.class, () -> onRoute(four));
        assertEquals(ErrorCode.TIMERS_TOO_MANY_OPS, refusal.code());
        assertEquals("4 ops in one call, the ceiling is 3", refusal.getMessage());
    }

    @Test
    void limitsDelayAndPayloadOnlyOnTheRoute() {
        Schedule read = (Schedule) inStep("{" + with("delayMs", "8640000000").replace("MQ==", "MTIzNDU2Nw==") + "}").get(0);

        assertEquals(8_640_000_000_000L, read.delay().toNanos() / 1000);
        assertEquals(7, read.payload().length);
    }

    @Test
    void refusesRepeatedTimerAfterEverythingElse() {
        String cancel = "{'op':'cancel','queue':'q','timerKey':'k'}";
        Refusal refusal = assertThrows(Refusal.class, () -> inStep(op("k"), op("other"), cancel));

        assertEquals("QTIMER op 2: a (queue, timerKey) appears more than once in one call", refusal.getMessage());
        assertEquals(ErrorCode.BAD_REQUEST, refusal.code());
        assertRefused(ErrorCode.TIMERS_BAD_REQUEST, () -> onRoute(op("k"), cancel));
        assertEquals("QTIMER op 2: is not an object",
            assertThrows(Refusal.class, () -> inStep(op("k"), cancel, "5")).getMessage());
        assertEquals(2, inStep(op("k"), cancel.replace("'q'", "'other'")).size());
    }

    @Test
    void refusesNamesThatAreTooLong() {
        assertEquals(1, inStep("{" + with("partition", "'" + "p".repeat(410) + "'") + "}").size());
        assertLimit(ErrorCode.NAME_TOO_LONG, with("partition", "'" + "p".repeat(411) + "'"));
        assertEquals(1, inStep(op("k".repeat(2048))).size());
        assertLimit(ErrorCode.NAME_TOO_LONG, with("timerKey", "'" + "k".repeat(2049) + "'"));
        assertLimit(ErrorCode.NAME_TOO_LONG, with("timerKey", "'" + "é".repeat(1025) + "'"));
        assertEquals(1, inStep("{" + with("txn", "'" + "t".repeat(65_535) + "'") + "}").size());
        assertLimit(ErrorCode.BAD_REQUEST, with("txn", "'" + "t".repeat(65_536) + "'"));
    }

    @Test
    void decompressesPayload() {
        byte[] plain = bytes("[1]".repeat(1000));

        assertArrayEquals(plain, compressed(inStep(zstd(plain))));
    }

    @Test
    void refusesDamagedZstd() {
        assertRefused(ErrorCode.BAD_REQUEST, () -> inStep("{" + with("payloadZstd", "true") + "}"));
        byte[] half = Arrays.copyOf(Zstd.compress(bytes("x".repeat(500))), 12);
        assertRefused(ErrorCode.TIMERS_BAD_REQUEST,
            () -> onRoute("{" + with("payloadZstd", "true").replace("MQ==", base64(half)) + "}", new TimerParser.Limits(3, 1000, 1000)));
    }

    @Test
    void limitsDecompressedPayload() {
        assertEquals(6, compressed(onRoute(zstd(bytes("123456")), new TimerParser.Limits(3, 1000, 20))).length);
        assertRefused(ErrorCode.TIMERS_PAYLOAD_TOO_LARGE, () -> onRoute(zstd(bytes("x".repeat(500))), new TimerParser.Limits(3, 1000, 100)));
    }

    @Test
    void limitsDecompressedPayloadsOfACall() {
        String bomb = zstd(new byte[TimerParser.MAX_DECOMPRESSED_BYTES - 10]);

        assertEquals(1, inStep(bomb).size());
        assertRefused(ErrorCode.BAD_REQUEST, () -> inStep(bomb, zstd(new byte[11]).replace("'k'", "'second'")));
    }

    // -- Java callers ------------------------------------------------------------------------------------

    /** The timer of a Java caller is refused like the same one in a body. */
    private static void refusedAlike(String element, Timer timer) {
        Refusal ofBody = assertThrows(Refusal.class, () -> inStep("{" + GOOD.replace("'k'", "'first'") + "}", element));
        Refusal ofJava = assertThrows(Refusal.class, () -> TimerParser.check(List.of(Timer.cancel("q", "first"), timer)));
        assertEquals(ofBody.getClass(), ofJava.getClass());
        assertEquals(ofBody.code(), ofJava.code());
        assertEquals(ofBody.getMessage(), ofJava.getMessage());
    }

    private static Schedule schedule(String queue, String key, String partition, String transactionId) {
        return Timer.schedule(queue, key, Duration.ZERO, transactionId, 1).partition(partition);
    }

    @Test
    void refusesTimersOfJavaCallersLikeThoseOfABody() {
        refusedAlike("{" + with("queue", "''") + "}", schedule("", "k", null, "t"));
        refusedAlike("{" + with("queue", "absent") + "}", schedule(null, "k", null, "t"));
        refusedAlike("{" + with("timerKey", "'a\\u0000'") + "}", schedule("q", "a\0", null, "t"));
        refusedAlike("{" + with("partition", "''") + "}", schedule("q", "k", "", "t"));
        refusedAlike("{" + with("txn", "absent") + "}", schedule("q", "k", null, null));
        refusedAlike("{" + with("txn", "'" + "t".repeat(65_536) + "'") + "}", schedule("q", "k", null, "t".repeat(65_536)));
        refusedAlike("{" + with("timerKey", "'" + "k".repeat(2049) + "'") + "}", schedule("q", "k".repeat(2049), null, "t"));
        refusedAlike("{" + with("partition", "'" + "p".repeat(411) + "'") + "}", schedule("q", "k", "p".repeat(411), "t"));
        refusedAlike("{'op':'cancel','queue':'q','timerKey':'first'}", Timer.cancel("q", "first"));
    }

    // -- delays --------------------------------------------------------------------------------------------

    @ParameterizedTest
    @CsvSource({"0, 0", "1, 1000", "-5, -5000", "0.001, 1", "0.0004, 0", "0.0005, 1", "1.5, 1500", "-0.25, -250", "1e3, 1000000",
        "7776000000, 7776000000000", "1e-2000000000, 0", "-1e-30, 0", "0e2000000000, 0"})
    void readsDelayInMicroseconds(BigDecimal millis, long micros) {
        assertEquals(micros, TimerRepository.micros(TimerParser.delay(millis)));
    }

    @ParameterizedTest
    @CsvSource({"1e15", "1e18", "99999999999999999999", "1e21", "1e2000000000", "1e2147483647"})
    void cutsDelaysThatATimestampCannotHold(BigDecimal millis) {
        assertEquals(TimerParser.MAX_DELAY, TimerParser.delay(millis));
        assertEquals(TimerParser.MIN_DELAY, TimerParser.delay(millis.negate()));
    }

    @Test
    void cutsAndRoundsDelaysOfJavaCallers() {
        assertEquals(TimerRepository.micros(TimerParser.MAX_DELAY), TimerRepository.micros(Duration.ofSeconds(Long.MAX_VALUE)));
        assertEquals(TimerRepository.micros(TimerParser.MIN_DELAY), TimerRepository.micros(Duration.ofSeconds(Long.MIN_VALUE)));
        assertEquals(1, TimerRepository.micros(Duration.ofNanos(500)));
        assertEquals(-1, TimerRepository.micros(Duration.ofNanos(-1000)));
    }

    private static String op(String key) {
        return "{" + with("timerKey", "'" + key + "'") + "}";
    }

    private static String with(String field, String value) {
        String rest = Arrays.stream(GOOD.split(",")).filter(part -> !part.startsWith("'" + field + "'")).collect(Collectors.joining(","));
        return value.equals("absent") ? rest : rest + ",'" + field + "':" + value;
    }

    private static String zstd(byte[] plain) {
        return "{" + with("payloadZstd", "true").replace("MQ==", base64(Zstd.compress(plain))) + "}";
    }

    private static byte[] compressed(List<Timer> read) {
        return ((Schedule) read.get(0)).payload();
    }

    private static List<Timer> inStep(String... elements) {
        return TimerParser.parse(values(elements));
    }

    private static List<Timer> onRoute(String... elements) {
        return TimerParser.parse(values(elements), ROUTE);
    }

    private static List<Timer> onRoute(String element, TimerParser.Limits limits) {
        return TimerParser.parse(values(element), limits);
    }

    private static List<JsonValue> values(String... elements) {
        return TimerResource.elements(bytes("[" + String.join(",", elements).replace('\'', '"') + "]"));
    }

    private static void assertRefused(ErrorCode code, Runnable call) {
        assertEquals(code, assertThrows(Refusal.class, call::run).code());
    }

    private static void assertLimit(ErrorCode code, String fields) {
        assertEquals(code, assertThrows(LimitRefusal.class, () -> inStep("{" + fields + "}")).code());
    }

    private static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
