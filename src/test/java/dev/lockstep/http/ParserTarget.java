package dev.lockstep.http;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import dev.lockstep.ack.AckParser;
import dev.lockstep.kv.KvLimits;
import dev.lockstep.kv.KvParser;
import dev.lockstep.kv.KvRoutes;
import dev.lockstep.kv.LockResource;
import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.input.Warnings;
import dev.lockstep.platform.json.JsonBody;
import dev.lockstep.platform.json.WireTime;
import dev.lockstep.pop.StepPop;
import dev.lockstep.push.PushResource;
import dev.lockstep.queue.ConfigureRequest;
import dev.lockstep.schedule.Timing;
import dev.lockstep.step.StepRefusedException;
import dev.lockstep.stream.StreamParser;
import dev.lockstep.timer.TimerParser;
import dev.lockstep.timer.TimerResource;
import dev.lockstep.transaction.StepParser;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.platform.commons.support.ReflectionSupport;

/** The parsers of requests, each with a valid input. For property tests, and as the target class of Jazzer. */
public enum ParserTarget {
    STEP("""
        {"operations":[{"type":"ack","transactionId":"t","partitionId":"1","consumerGroup":"g","leaseId":"l","status":"failed","error":"e"},
        {"type":"push","queue":"q","payload":1},{"type":"push","items":[{"queue":"q","payload":{}}]}],"requiredLeases":["l"],
        "kv":[{"op":"get","ns":"n","key":"k"}],"timers":[{"op":"schedule","queue":"q","timerKey":"k","txn":"t","delayMs":5,"payload":""}],
        "positions":[{"queue":"q","consumerGroup":"g","partition":"p","offset":1,"metadata":"m","subscriptionMode":"all"}]}"""),
    POP("""
        {"queue":"q","partition":"p","batch":5,"autoAck":true,"consumerGroup":"g","subscriptionFrom":"2026-01-01","leaseSeconds":"7"}"""),
    PUSH("""
        {"items":[{"queue":"q","partition":"p","transactionId":"t","traceId":"0199a7c2-5e1b-7f3a-8c21-4d9e0b6a1f37","payload":[1]}]}"""),
    ACK("""
        {"consumerGroup":"g","acknowledgments":[{"transactionId":"t","partitionId":"1","leaseId":"l","status":"dlq","error":"e"}]}"""),
    CONFIGURE("""
        {"queue":"q","mode":"merge","task":"t","options":{"leaseTime":5,"rateLimit":1,"limitKey":"/a","sharedLimits":true}}"""),
    KV("""
        [{"op":"put","ns":"n","key":"a","value":{"a":1},"ttlSeconds":5,"expect":1,"required":true},{"op":"getMany","ns":"n","keys":["b"]},
        {"op":"incr","ns":"n","key":"c","delta":1.5,"min":0,"max":9,"forever":true},{"op":"check","ns":"n","key":"d","expect":0},
        {"op":"getPrefix","ns":"n","prefix":"p","after":"a","limit":5,"keysOnly":true},{"op":"delete","ns":"n","key":"e"}]"""),
    LOCKS("""
        [{"op":"renew","name":"n","ttlSeconds":5,"owner":"o","limit":2,"slot":1,"token":7}]"""),
    TIMERS("""
        {"operations":[{"op":"schedule","queue":"q","timerKey":"k","partition":"p","txn":"t","delayMs":1.5,"payload":"KLUv/SABCQAAMQ==",
        "payloadZstd":true,"encrypted":false},{"op":"cancel","queue":"q","timerKey":"l","txn":"t"}]}"""),
    STREAM_QUERY("""
        {"name":"n","source_queue":"a","sink_queue":"b","config_hash":"h","reset":true}"""),
    STREAM_READ("""
        {"query_id":"0199a7c2-5e1b-7f3a-8c21-4d9e0b6a1f37","partition_id":"1","keys":["k"],"key_prefix":"k","ripe_at_or_before":5}"""),
    STREAM_CYCLE("""
        {"query_id":"0199a7c2-5e1b-7f3a-8c21-4d9e0b6a1f37","partition_id":"1","consumer_group":"g","release_lease":false,
        "state_ops":[{"type":"upsert","key":"k","value":{"windowEnd":5}}],"push_items":[{"queue":"q","payload":1}],
        "ack":{"transactionId":"t","leaseId":"l","status":"completed","count":2}}"""),
    TIME("2026-10-02T09:14:03.512+02:00"),
    CRON("*/5 1-30/2 22-2 1,2L JAN-DEC/3 MON#1,5-7");

    private static final Settings SETTINGS = Settings.of(Map.of());
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    /** Loading the classes of a parser counts, too. */
    private static final long MAX_ALLOCATED_BYTES = 64 << 20;

    final String valid;

    ParserTarget(String valid) {
        this.valid = valid;
    }

    /** Loads the parsers, because what Jazzer needs to instrument them would count as their memory. */
    public static void fuzzerInitialize() {
        Stream.of(values()).forEach(parser -> parser.parse(parser.valid.getBytes(StandardCharsets.UTF_8)));
    }

    /** The first byte chooses the parser. */
    public static void fuzzerTestOneInput(byte[] input) {
        if (input.length > 0) {
            values()[Byte.toUnsignedInt(input[0]) % values().length].check(Arrays.copyOfRange(input, 1, input.length));
        }
    }

    /** Fails unless a short input gives a value or a refusal with a code, in bounded memory. Returns whether it is valid and unwarned. */
    boolean check(byte[] input) {
        long before = THREADS.getCurrentThreadAllocatedBytes();
        Warnings warnings = Warnings.begin(null, Map.of());
        boolean isValid = false;
        try {
            assertNotNull(parse(input));
            isValid = warnings.isEmpty();
        } catch (Refusal refusal) {
            assertTrue(refusal.code().status() >= 400 && refusal.code().status() < 500 && !refusal.getMessage().isBlank());
        } catch (StepRefusedException refusal) {
            assertFalse(refusal.code().isBlank());
        } finally {
            Warnings.end();
        }
        assertTrue(THREADS.getCurrentThreadAllocatedBytes() - before < MAX_ALLOCATED_BYTES, "too much memory");
        return isValid;
    }

    private Object parse(byte[] body) {
        String text = new String(body, StandardCharsets.UTF_8);
        return switch (this) {
            case STEP -> call(StepParser.class, "parse", call(StepParser.class, "body", body), KvLimits.ofStep(SETTINGS));
            case POP -> StepPop.parse(JsonBody.parse(body, 1, ErrorCode.BAD_REQUEST), SETTINGS);
            case PUSH -> call(PushResource.class, "parse", body);
            case ACK -> AckParser.parse(body);
            case CONFIGURE -> call(ConfigureRequest.class, "parse", body);
            case KV, LOCKS -> call(this == KV ? KvParser.class : LockResource.class, "parse", call(KvRoutes.class, "operations", body),
                call(KvLimits.class, "ofRoutes", SETTINGS));
            case TIMERS -> call(TimerParser.class, "parse", call(TimerResource.class, "elements", body), timerLimits());
            case STREAM_QUERY -> call(StreamParser.class, "registration", body);
            case STREAM_READ -> call(StreamParser.class, "stateRead", body);
            case STREAM_CYCLE -> call(StreamParser.class, "cycle", body);
            case TIME -> WireTime.micros(WireTime.read("time", text));
            case CRON -> new Timing(text, null, ZoneOffset.UTC, null, null);
        };
    }

    private static Object timerLimits() {
        return call(Stream.of(TimerParser.class.getDeclaredClasses()).filter(type -> type.getSimpleName().equals("Limits")).findAny()
            .orElseThrow(), "of", SETTINGS);
    }

    /** Most parsers are private to their packages. */
    private static Object call(Class<?> type, String name, Object... arguments) {
        Method method = Stream.of(type.getDeclaredMethods())
            .filter(one -> one.getName().equals(name) && one.getParameterCount() == arguments.length).findAny().orElseThrow();
        return ReflectionSupport.invokeMethod(method, null, arguments);
    }
}
