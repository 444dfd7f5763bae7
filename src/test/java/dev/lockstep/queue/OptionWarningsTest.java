package dev.lockstep.queue;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.input.Warnings;
import dev.lockstep.platform.json.JsonBody;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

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

    @Test
    void saysThatOnlyRetentionDeletesMessagesWithoutReaders() {
        assertEquals(List.of(), warnings("{'keepWithoutReaders':false,'retentionEnabled':true,'completedRetentionSeconds':1}"));
        assertEquals(List.of("keepWithoutReaders has no effect without completedRetentionSeconds"),
            warnings("{'keepWithoutReaders':false}"));
    }
}
