package dev.lockstep.queue;

import static dev.lockstep.message.MessageSamples.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.testing.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Defaults, accepted values and effects of the options of a queue (contract section B.2). */
class QueueOptionsTest {
    private static Object parsed(String option, String value) {
        return QueueOptions.parse(json("{'%s':%s}".formatted(option, value)), QueueOptions.configured()).get(option);
    }

    private static String refusal(String option, String value) {
        Refusal refusal = assertThrows(Refusal.class, () -> parsed(option, value));
        assertEquals(ErrorCode.BAD_REQUEST, refusal.code());
        return refusal.getMessage();
    }

    private static QueueOptions removing(boolean enabled, long retention, long completed, long wait) {
        return new QueueOptions().with(Map.of("retentionEnabled", enabled, "retentionSeconds", retention, "completedRetentionSeconds",
            completed,
            "maxWaitTimeSeconds", wait));
    }

    @Test
    void writesEveryOptionInTheOrderOfTheContract() {
        assertEquals("""
            {"leaseTime":60,"retryLimit":3,"deadLetterQueue":true,"dlqAfterMaxRetries":true,"dedupWindowSeconds":3600,"delayedProcessing":0,\
            "windowBuffer":0,"retentionEnabled":false,"retentionSeconds":0,"completedRetentionSeconds":0,"maxWaitTimeSeconds":0,\
            "encryptionEnabled":false,"priority":0,"retryDelay":1000,"ttl":3600,"maxSize":0,"minPopWaitTime":0,"retentionSinkHold":"",\
            "retentionSinkHoldMaxSeconds":604800,"maxDeliveries":0,"maxLeased":0,"rateLimit":0,\
            "rateInterval":1,"limitKey":"queue","sharedLimits":false,"ordered":true,"retryBackoff":null,"maxBacklog":0,\
            "keepWithoutReaders":true,\
            "maxQueueSize":0}""", Json.write(new QueueOptions()));
    }

    /** The document lists each option as {@code name: {type: …, default: …}}. */
    @Test
    void areDocumentedWithTheirDefaults() throws IOException {
        String document = Files.readString(Path.of("src/main/resources/META-INF/openapi.yaml"));
        String list = document.substring(document.indexOf("\n    QueueOptions:"));
        Matcher lines = Pattern.compile("(?m)^        (\\w+): \\{type: (?:\\w+|\\[.*?]), default: ('[^']*'|[^,}]+)").matcher(list);
        List<String> documented = new ArrayList<>();
        JsonNode defaults = Json.read(Json.write(QueueOptions.configured()));
        while (documented.size() < defaults.size() - 1 && lines.find()) {
            documented.add(lines.group(1));
            assertEquals(defaults.path(lines.group(1)).asText(), lines.group(2).replace("'", ""), lines.group(1));
        }
        List<String> options = new ArrayList<>();
        defaults.fieldNames().forEachRemaining(options::add);
        options.remove("maxQueueSize");
        assertEquals(options, documented);
    }

    @ParameterizedTest
    @ValueSource(strings = {"leaseTime", "retryLimit", "dedupWindowSeconds", "delayedProcessing", "windowBuffer", "retentionSeconds",
        "completedRetentionSeconds", "maxWaitTimeSeconds", "retryDelay", "ttl", "maxSize", "maxDeliveries"})
    void aNumberIsWholeAndNeverNegative(String option) {
        for (String bad : new String[] {"'30'", "1.5", "true", "[]", "{}", "9223372036854775808", "1e30", "1e2147483647",
            "1".repeat(2000)}) {
            assertEquals(option + " must be an integer", refusal(option, bad));
        }
        assertEquals(60L, parsed(option, "60.0"));
        assertEquals(0L, parsed(option, "-1"));
        assertEquals(0L, parsed(option, "-9223372036854775808"));
        assertEquals(9_007_199_254_740_991L, parsed(option, "9007199254740991"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"deadLetterQueue", "dlqAfterMaxRetries", "retentionEnabled", "encryptionEnabled", "sharedLimits"})
    void aFlagIsABoolean(String option) {
        for (String bad : new String[] {"1", "'true'", "[]", "{}"}) {
            assertEquals(option + " must be a boolean", refusal(option, bad));
        }
        assertEquals(true, parsed(option, "true"));
        assertEquals(false, parsed(option, "false"));
    }

    @ParameterizedTest
    @CsvSource({"minPopWaitTime,-1,0", "minPopWaitTime,59999,59999", "minPopWaitTime,60000,60000", "minPopWaitTime,60001,60000",
        "priority,-3,-3"})
    void someNumbersHaveOtherRanges(String option, String sent, long stored) {
        assertEquals(stored, parsed(option, sent));
    }

    @Test
    void theNameOfTheSinkHasAPattern() {
        for (String good : new String[] {"", "a", "A.b_c-9", "x".repeat(64)}) {
            assertEquals(good, parsed("retentionSinkHold", "'" + good + "'"));
        }
        for (String bad : new String[] {"'x y'", "'" + "x".repeat(65) + "'", "'a/b'", "'a\\n'"}) {
            assertEquals("retentionSinkHold must match [A-Za-z0-9._-]{0,64}", refusal("retentionSinkHold", bad));
        }
        assertEquals("retentionSinkHold must be a string", refusal("retentionSinkHold", "5"));
    }

    @ParameterizedTest
    @CsvSource({"retentionSinkHoldMaxSeconds,60,31536000", "maxLeased,0,1000", "rateLimit,0,1000000", "rateInterval,1,86400"})
    void refusesSomeNumbersOutsideTheirRange(String option, long least, long most) {
        assertEquals(least, parsed(option, Long.toString(least)));
        assertEquals(most, parsed(option, Long.toString(most)));
        for (long bad : new long[] {least - 1, most + 1}) {
            assertEquals(option + " must be between " + least + " and " + most, refusal(option, Long.toString(bad)));
        }
    }

    @Test
    void aLimitIsForTheQueueForPartitionsOrForAField() {
        for (String good : new String[] {"queue", "partition", "prefix", "/a", "/customer/id", "/" + "a".repeat(100)}) {
            assertEquals(good, parsed("limitKey", "'" + good + "'"));
        }
        for (String bad : new String[] {"''", "'Queue'", "'payload'", "'/'", "'/" + "a".repeat(101) + "'"}) {
            assertEquals("limitKey must match queue|partition|prefix|/.{1,100}", refusal("limitKey", bad));
        }
    }

    @Test
    void refusesTextThatCannotBeStored() {
        assertEquals("limitKey must have no NUL character", refusal("limitKey", "'/\\u0000'"));
    }

    @Test
    void nullRestoresTheDefaultOfConfigure() {
        assertEquals(300L, parsed("leaseTime", "null"));
        assertEquals("", parsed("retentionSinkHold", "null"));
        assertEquals(true, parsed("deadLetterQueue", "null"));
    }

    @Test
    void aMergeKeepsWhatItDoesNotNameAndAReplacementResetsIt() {
        QueueOptions before = new QueueOptions().with(Map.of("ttl", 1L, "deadLetterQueue", false));
        String merged = Json.write(new ConfigureRequest("q", false, Map.of("retryLimit", 7L), null, null, false)
            .optionsAfter(before, QueueOptions.configured()));
        assertEquals(Json.write(before).replace("\"retryLimit\":3", "\"retryLimit\":7"), merged);
        String replaced = Json.write(new ConfigureRequest("q", true, Map.of("retryLimit", 7L), null, null, false)
            .optionsAfter(before, QueueOptions.configured()));
        assertEquals(Json.write(QueueOptions.configured()).replace("\"retryLimit\":3", "\"retryLimit\":7"), replaced);
    }

    @ParameterizedTest
    @CsvSource({"false,0,0,0,false", "false,1,1,0,false", "true,0,0,0,false", "true,1,0,0,true", "true,0,1,0,true", "false,0,0,1,true"})
    void changeRemovalIfARuleBecomesEffective(boolean enabled, long retention, long completed, long wait, boolean expected) {
        assertEquals(expected, removing(enabled, retention, completed, wait).changesRemovalOf(new QueueOptions()));
    }

    @Test
    void changeRemovalIfAnyRuleDiffers() {
        QueueOptions options = removing(true, 1, 2, 3);
        assertFalse(options.changesRemovalOf(removing(true, 1, 2, 3)));
        for (QueueOptions other : List.of(removing(false, 1, 2, 3), removing(true, 9, 2, 3), removing(true, 1, 9, 3),
            removing(true, 1, 2, 9))) {
            assertTrue(options.changesRemovalOf(other));
        }
    }

    @Test
    void deliverEarlierWithAShorterDelayOrQuietTime() {
        QueueOptions slow = new QueueOptions().with(Map.of("delayedProcessing", 5L, "windowBuffer", 5L));
        assertTrue(slow.with(Map.of("delayedProcessing", 4L)).deliversEarlierThan(slow));
        assertTrue(slow.with(Map.of("windowBuffer", 4L)).deliversEarlierThan(slow));
        assertFalse(slow.deliversEarlierThan(slow));
    }
}
