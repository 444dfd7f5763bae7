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
import dev.lockstep.worker.mapping.FailsOnce;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a search of the server's log finds for a job that has failed. */
class LoggedFailuresIT {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Pattern LEFT_OUT = Pattern.compile("(\\d+) lines about");
    /** Only this server writes both formats to one stream. There a coloured text entry can come between two parts of a long JSON line. */
    private static final Pattern TEXT_INSIDE_JSON = Pattern.compile("(?s)(?<!^|\\n|\\e\\[0m)\\e\\[\\d+m\\d\\d:.*?\\n\\e\\[0m");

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
    void theLineOfAFailureHasTheWaitThatTheQueueHasDecided() throws IOException {
        String id = pushAndAwait("fails-in-order", 7);

        assertHas(entriesWith(id).get(1).get("message").asText(), "attempt 1: failed, next attempt in 123 ms: ");
    }

    @Test
    void aHiddenPayloadStaysHidden() throws IOException {
        String id = pushAndAwait("fails-regular", "pin-of-max");

        assertHas(entriesWith(id).get(1).path("stackTrace").asText(), "FailsOnce.onMessage", "InvalidFormatException");
        assertFalse(log().contains("pin-of-max"));
    }

    @Test
    void aDeadLetterIsAnErrorThatNeitherRetriesNorOtherHandlersCrowdOut() throws IOException {
        new Broker(server.http().withToken(TokensAndCells.adminToken())).push(IntStream.range(0, 80).boxed().flatMap(n -> Stream.of(
            Broker.item("fails-often", "p" + n, (n % 10 == 9 ? "dead-" : "retried-") + n, 7),
            Broker.item("fails-for-good", "p" + n, "dead-" + n, 7))).toList());

        await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> assertEquals(List.of(8, 72, 80, 0),
            List.of(told("Often", "ERROR"), told("Often", "WARN"), told("ForGood", "ERROR"), told("ForGood", "WARN"))));
        assertEquals(8, entriesWith("FailsOnce$Often").stream().filter(entry -> entry.toString().contains("is a dead letter")).count());
    }

    /** The calls of a handler that the log has at a level, as lines or as counts of omitted ones. */
    private int told(String handler, String level) throws IOException {
        return entriesWith("Handler " + FailsOnce.class.getName() + "$" + handler).stream()
            .filter(entry -> entry.get("level").asText().startsWith(level)).map(entry -> entry.get("message").asText())
            .mapToInt(line -> (line.contains("message id") ? 1 : 0)
                + LEFT_OUT.matcher(line).results().mapToInt(count -> Integer.parseInt(count.group(1))).sum()).sum();
    }

    private String pushAndAwait(String queue, Object payload) {
        String name = queue + "-" + (payload instanceof Integer ? payload : "text");
        new Broker(server.http().withToken(TokensAndCells.adminToken())).push(queue, "two\nlines", name, payload);
        await().until(() -> entriesWith('"' + name + '"').stream().anyMatch(entry -> entry.toString().contains("charging, attempt 2")));
        return server.database().text("select message_id from lockstep.message where transaction_id = ?", name);
    }

    private List<JsonNode> entriesWith(String text) throws IOException {
        String log = TEXT_INSIDE_JSON.matcher(log()).replaceAll("");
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
