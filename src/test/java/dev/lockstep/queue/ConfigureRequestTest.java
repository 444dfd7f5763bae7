package dev.lockstep.queue;

import static dev.lockstep.message.MessageSamples.quoted;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The body of configure (contract section B.2), written with single quotes. */
class ConfigureRequestTest {
    private static ConfigureRequest parse(String body) {
        return ConfigureRequest.parse(quoted(body));
    }

    private static String refusal(String body) {
        Refusal refusal = assertThrows(Refusal.class, () -> parse(body));
        assertEquals(ErrorCode.BAD_REQUEST, refusal.code());
        return refusal.getMessage();
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", "{'queue':null}", "{'queue':''}", "{'queue':5}", "{'queue':['q']}", "{'options':{'queue':'q'}}"})
    void requiresAQueue(String body) {
        assertEquals("queue is required", refusal(body));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "not json", "{", "[1,]", "{} {}", "[]", "null", "5", "'q'", "{'queue':'a\\u0000b'}"})
    void refusesABodyThatIsNoRequest(String body) {
        assertFalse(refusal(body).isEmpty());
    }

    @Test
    void limitsTheLengthOfTheName() {
        assertEquals(411, parse("{'queue':'%s'}".formatted("q".repeat(411))).queue().length());
        for (String name : new String[] {"q".repeat(412), "\u00e9".repeat(206)}) {
            assertEquals(ErrorCode.NAME_TOO_LONG, assertThrows(Refusal.class, () -> parse("{'queue':'%s'}".formatted(name))).code());
        }
    }

    @Test
    void mergesUnlessTheModeIsReplace() {
        assertFalse(parse("{'queue':'q'}").replace());
        assertFalse(parse("{'queue':'q','mode':null}").replace());
        assertFalse(parse("{'queue':'q','mode':'merge'}").replace());
        assertTrue(parse("{'queue':'q','mode':'replace'}").replace());
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"append\"", "\"\"", "\"Merge\"", "5", "{}", "true"})
    void refusesAnotherMode(String mode) {
        assertEquals("mode must be \"merge\" or \"replace\", got " + mode, refusal("{'queue':'q','mode':" + mode + "}"));
    }

    @Test
    void readsOptionsAtTheTopLevelIfThereIsNoOptionsObject() {
        assertEquals(Map.of("leaseTime", 30L), parse("{'queue':'q','leaseTime':30,'unknown':1}").options());
        assertEquals(Map.of("leaseTime", 30L), parse("{'queue':'q','leaseTime':30,'options':null}").options());
        assertEquals(Map.of(), parse("{'queue':'q','leaseTime':30,'options':{}}").options());
    }

    @Test
    void prefersLabelsInsideTheOptions() {
        ConfigureRequest request = parse("{'queue':'q','namespace':'outer','task':'outer','options':{'namespace':'inner','task':''}}");
        assertEquals("inner", request.namespace());
        assertEquals("", request.task());
    }

    @Test
    void ignoresAnEmptyLabelAtTheTopLevel() {
        assertNull(parse("{'queue':'q','namespace':'','options':{}}").namespace());
        assertNull(parse("{'queue':'q','namespace':''}").namespace());
        assertNull(parse("{'queue':'q','namespace':null,'options':{}}").namespace());
    }

    @Test
    void clearsALabelThatIsNullAmongTheOptions() {
        assertEquals("", parse("{'queue':'q','namespace':'x','options':{'namespace':null}}").namespace());
        assertEquals("", parse("{'queue':'q','namespace':null}").namespace());
    }

    @Test
    void refusesALabelThatIsNoString() {
        assertEquals("namespace must be a string", refusal("{'queue':'q','namespace':5}"));
        assertEquals("task must be a string", refusal("{'queue':'q','options':{'task':[]}}"));
        assertEquals("task must not hold a NUL", refusal("{'queue':'q','task':'a\\u0000'}"));
    }

    @Test
    void keepsLabelsWhenItMergesAndClearsThemWhenItReplaces() {
        ConfigureRequest merge = parse("{'queue':'q'}");
        ConfigureRequest replace = parse("{'queue':'q','mode':'replace'}");
        assertEquals("ns", merge.labelAfter("ns", null));
        assertEquals("", merge.labelAfter("ns", ""));
        assertEquals("", replace.labelAfter("ns", null));
        assertEquals("t", replace.labelAfter("ns", "t"));
    }
}
