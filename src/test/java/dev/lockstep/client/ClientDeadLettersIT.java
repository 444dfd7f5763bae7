package dev.lockstep.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.DeadLetterPile;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.Json;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.TestQueue;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The client's calls with a {@link DeadLetterFilter}. */
@ArquillianTest
@RunAsClient
class ClientDeadLettersIT {
    private final LockstepClient client = new LockstepClient(Gateway.SERVER);
    private final TestQueue queue = new TestQueue();
    private final DeadLetterFilter ada = DeadLetterFilter.payloadContains("ada+1@ö &").inQueue(queue.name());

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @AfterEach
    void removeDeadLetters() {
        DeadLetterPile.remove(queue);
    }

    @Test
    void findsExportsAndReplaysOneJobBehindAFullPage() throws IOException {
        DeadLetterPile.fail(queue, Map.of("to", "ada+1@ö &"), "transactionId", "mail", "headers", Map.of("a", "b"));
        DeadLetterPile.add(queue, 10_000, "n");

        DeadLetterPage first = client.searchDeadLetters(ada, 10, null);
        DeadLetterPage second = client.searchDeadLetters(ada, 10, first.next().orElseThrow());
        assertEquals(List.of(), first.messages());
        assertEquals(List.of("mail"), second.messages().stream().map(FailedMessage::transactionId).toList());
        assertEquals(Optional.empty(), second.next());

        StringBuilder lines = new StringBuilder();
        assertEquals(1, client.exportDeadLetters(ada, lines).done());
        JsonNode ofServer = Json.read(Http.ofTestServer().get("/api/v1/dlq/export?payloadContains=ada&queue=" + queue.name()).text());
        assertEquals(ofServer, Json.read(lines.toString()));

        assertEquals(1, client.replayDeadLetters(ada).done());
        assertEquals("mail", queue.one().get("transactionId").asText());
        assertEquals(1500, client.deleteDeadLetters(DeadLetterFilter.where("data <= 1500").inQueue(queue.name())).done());
        assertEquals(8500, Http.ofTestServer().get("/api/v1/dlq?limit=1&queue=" + queue.name()).json().get("total").asInt());
    }

    @Test
    void countsWhatItCouldNotReadOrReplay() {
        DeadLetterPile.fail(queue, "ada+1@ö &");
        DeadLetterPile.fail(queue, "rO0AB", "headers", Map.of("jms-body", "object"));
        Http.ofTestServer().delete("/api/v1/consumer-groups/g/queues/" + queue.name());

        DeadLetterTally tally = client.replayDeadLetters(ada);

        assertEquals(List.of(0L, 1L), List.of(tally.done(), tally.unreadable()));
        assertEquals(List.of(1L), List.copyOf(tally.failures().values()));
        assertEquals(1, client.searchDeadLetters(ada, 10, null).unreadable());
    }

    @Test
    void rejectsAResponseThatHasIgnoredTheFilter() throws IOException {
        DeadLetterPile.fail(queue, "bob");
        try (Gateway old = new Gateway(step -> null, UnaryOperator.identity(), path -> path.replace("payloadContains=", "unknown="))) {
            LockstepClient ofOld = old.client(Duration.ofSeconds(30));
            StringBuilder lines = new StringBuilder();

            assertEquals("unsupported", assertThrows(CallFailedException.class, () -> ofOld.searchDeadLetters(ada, 10, null)).code());
            assertThrows(CallFailedException.class, () -> ofOld.exportDeadLetters(ada, lines));
            assertTrue(lines.isEmpty());
        }
    }

    @Test
    void refusesAFilterThatWouldMeanSomethingElse() {
        assertThrows(IllegalArgumentException.class, () -> DeadLetterFilter.payloadContains(""));
        assertThrows(IllegalArgumentException.class, () -> DeadLetterFilter.payloadContains("\ud800"));
        assertThrows(IllegalArgumentException.class, () -> ada.inQueue(""));
        assertEquals("bad_where",
            assertThrows(CallFailedException.class, () -> client.deleteDeadLetters(DeadLetterFilter.where("data"))).code());
    }
}
