package dev.lockstep.queue;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.input.Warnings;
import dev.lockstep.platform.json.JsonBody;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OptionWarningsTest {
    private static List<String> warnings(String json) {
        return warnings(json, QueueOptions.configured());
    }

    private static List<String> warnings(String json, QueueOptions defaults) {
        byte[] body = json.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
        return Warnings.of(() -> {
            Map<String, Object> named = QueueOptions.parse(JsonBody.parse(body, 1, ErrorCode.BAD_REQUEST), defaults);
            OptionWarnings.ofQueue(named.keySet(), defaults.with(named));
        });
    }

    @Test
    void saysThatTheLongestWaitShortensTheFirst() {
        assertEquals(List.of(), warnings("{'retryBackoff':{'initialMs':3600000}}"));
        assertEquals(List.of("retryBackoff waits only 3600000 ms, because maxMs is less than initialMs"),
            warnings("{'retryBackoff':{'initialMs':3600001}}"));
    }

    @Test
    void saysThatNullDoesNotEndTheBackoffOfTheServer() {
        QueueOptions waiting = QueueOptions.configured().with(Map.of("retryBackoff", new RetryBackoff(5, 2, 10, 0)));
        assertEquals(List.of(), warnings("{'retryBackoff':null}"));
        assertEquals(List.of("retryBackoff is now the default of this server, which waits; for no wait set initialMs to 0"),
            warnings("{'retryBackoff':null}", waiting));
    }

    @ParameterizedTest
    @CsvSource({"delayedProcessing,retentionSeconds", "delayedProcessing,maxWaitTimeSeconds", "windowBuffer,retentionSeconds",
        "windowBuffer,maxWaitTimeSeconds"})
    void saysThatMessagesAreDeletedBeforeTheirDelivery(String delay, String deletion) {
        QueueOptions retaining = QueueOptions.configured().with(Map.of("retentionEnabled", true));
        List<String> warning = List.of(
            delay + " (8) is not less than " + deletion + " (8), so messages can be deleted before they are delivered");
        assertEquals(List.of(), warnings("{'%s':7,'%s':8}".formatted(delay, deletion), retaining));
        assertEquals(List.of(), warnings("{'%s':8,'%s':0}".formatted(delay, deletion), retaining));
        assertEquals(warning, warnings("{'%s':8,'%s':8}".formatted(delay, deletion), retaining));
        assertEquals(warning, warnings("{'%s':8}".formatted(delay), retaining.with(Map.of(deletion, 8L))));
        assertEquals(warning, warnings("{'%s':8}".formatted(deletion), retaining.with(Map.of(delay, 8L))));
    }

    @Test
    void retentionDeletesUndeliveredMessagesOnlyOnceItIsEnabled() {
        QueueOptions stored = QueueOptions.configured().with(Map.of("retentionSeconds", 8L, "delayedProcessing", 20L));
        assertEquals(List.of(), warnings("{'delayedProcessing':30}", stored));
        assertEquals(List.of("delayedProcessing (20) is not less than retentionSeconds (8), so messages can be deleted before they are"
            + " delivered"), warnings("{'retentionEnabled':true}", stored));
    }

    @Test
    void saysThatOnlyRetentionDeletesMessagesWithoutReaders() {
        assertEquals(List.of(), warnings("{'keepWithoutReaders':false,'retentionEnabled':true,'completedRetentionSeconds':1}"));
        assertEquals(List.of("keepWithoutReaders has no effect without completedRetentionSeconds"),
            warnings("{'keepWithoutReaders':false}"));
    }
}
