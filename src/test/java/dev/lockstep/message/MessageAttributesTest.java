package dev.lockstep.message;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.json.JsonBody;
import dev.lockstep.push.PushItemParser;
import dev.lockstep.step.Ack;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.step.StepBody;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The limits of what a message carries, for Java callers and for JSON alike. */
class MessageAttributesTest {
    private static final PushItemParser PARSER = new PushItemParser(ErrorCode.BAD_BODY);
    private static final Push PUSH = Push.to("q", 1);

    private static Push throughJson(Push push) {
        byte[] json = StepBody.of(new Step().push(push)).at("/operations/0").toString().getBytes(StandardCharsets.UTF_8);
        return PARSER.parse(JsonBody.parse(json, 1, ErrorCode.BAD_BODY), "it");
    }

    private static void assertLimit(Push within, Push beyond) {
        PARSER.check(within, "it");
        assertEquals(within, throughJson(within));
        assertThrows(Refusal.class, () -> PARSER.check(beyond, "it"));
        assertThrows(Refusal.class, () -> throughJson(beyond));
    }

    private static Push withHeaders(int count) {
        return PUSH.headers(IntStream.range(0, count).boxed().collect(Collectors.toMap(n -> "h" + n, n -> "")));
    }

    @Test
    void limitsHeaders() {
        assertLimit(withHeaders(64), withHeaders(65));
        assertLimit(PUSH.header("n".repeat(64), "\0"), PUSH.header("n".repeat(65), ""));
        assertLimit(PUSH.header("n", "é".repeat(4093)), PUSH.header("n", "é".repeat(4093) + "x"));
        assertLimit(PUSH.header("queen", ""), PUSH.header("queen-", ""));
        assertLimit(PUSH.header("a", ""), PUSH.header("A", ""));
    }

    @Test
    void limitsNumbers() {
        assertLimit(PUSH.priority(0), PUSH.priority(-1));
        assertLimit(PUSH.priority(9), PUSH.priority(10));
        assertLimit(PUSH.delay(Duration.ZERO), PUSH.delay(Duration.ofMillis(-1)));
        assertLimit(PUSH.delay(Duration.ofDays(18_263)), PUSH.delay(Duration.ofDays(18_263).plusMillis(1)));
        assertLimit(PUSH.ttl(Duration.ofMillis(1)), PUSH.ttl(Duration.ZERO));
        assertLimit(PUSH.ttl(Ack.MAX_DELAY), PUSH.ttl(Ack.MAX_DELAY.plusMillis(1)));
    }
}
