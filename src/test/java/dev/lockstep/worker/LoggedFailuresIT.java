package dev.lockstep.worker;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.ServerProcess;
import dev.lockstep.testing.TokensAndCells;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a search of the server's log finds for a job that has failed once, and then succeeded. */
class LoggedFailuresIT {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final ServerProcess server = TokensAndCells.server();

    @ParameterizedTest
    @ValueSource(strings = {"fails-transactional", "fails-regular", "fails-intercepted", "fails-delegating"})
    void theLineOfAFailureHasItsStackAndTheContextOfTheJobsOwnLines(String queue) throws IOException {
        String id = pushAndAwait(queue, 7);

        List<JsonNode> entries = entriesWith(id);

        assertEquals(3, entries.size(), entries::toString);
        JsonNode mdc = JSON.valueToTree(Map.of("messaging.message.id", id, "messaging.destination.name", queue,
            "messaging.destination.partition.id", "two\\nlines", "messaging.consumer.group.name", "g", "order", queue + "-7"));
        entries.forEach(entry -> assertEquals(mdc, entry.get("mdc")));
        assertHas(entries.get(1).get("message").asText(), id, queue + "-7", "attempt 1", "no payment");
        assertHas(entries.get(1).path("stackTrace").asText(), "FailsOnce.onMessage",
            "Caused by: java.io.IOException: the bank 7 is closed");
    }

    @Test
    void aHiddenPayloadStaysHidden() throws IOException {
        String id = pushAndAwait("fails-regular", "pin-of-max");

        assertHas(entriesWith(id).get(1).path("stackTrace").asText(), "FailsOnce.onMessage", "InvalidFormatException");
        assertFalse(log().contains("pin-of-max"));
    }

    private String pushAndAwait(String queue, Object payload) {
        String name = queue + "-" + (payload instanceof Integer ? payload : "text");
        new Broker(server.http().withToken(TokensAndCells.adminToken())).push(queue, "two\nlines", name, payload);
        await().until(() -> entriesWith('"' + name + '"').stream().anyMatch(entry -> entry.toString().contains("charging, attempt 2")));
        return server.database().text("select message_id from lockstep.message where transaction_id = ?", name);
    }

    private List<JsonNode> entriesWith(String text) throws IOException {
        String log = log();
        List<JsonNode> entries = new ArrayList<>();
        for (String line : log.substring(0, log.lastIndexOf('\n')).lines().filter(one -> one.contains(text)).toList()) {
            if (line.contains("{\"timestamp\"")) {
                entries.add(JSON.readTree(line.substring(line.indexOf("{\"timestamp\""))));
            }
        }
        return entries;
    }

    private String log() throws IOException {
        return Files.readString(server.log(), StandardCharsets.ISO_8859_1);
    }

    private static void assertHas(String text, String... parts) {
        List.of(parts).forEach(part -> assertTrue(text.contains(part), () -> part + " is missing in " + text));
    }
}
