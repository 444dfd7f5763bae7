package dev.lockstep.fetch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.LockstepArchive;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code maxBytes} beside the entries of a fetch. */
@ArquillianTest
@RunAsClient
class FetchLimitIT {
    private static final int PARTITIONS = 4;
    private static final int EACH = 10;

    private final Broker broker = Broker.ofTestServer();
    private final String queue = Broker.unique("fetched");
    private final List<Integer> next = new ArrayList<>(Collections.nCopies(PARTITIONS, 0));

    @Deployment(testable = false)
    static WebArchive war() {
        return LockstepArchive.with();
    }

    private void push(int bytes) {
        assertEquals(201, broker.push(IntStream.range(0, PARTITIONS * EACH)
            .mapToObj(i -> Broker.item(queue, "p" + i % PARTITIONS, "m" + i, "x".repeat(bytes))).toList()).status());
    }

    /** Goes on where the last call has ended. A response that is full must not wait for {@code minBytes}. */
    private Http.Response fetch(long maxBytes, boolean waits) {
        Http.Response response = broker.http().post("/api/v1/fetch", Map.of("maxBytes", maxBytes, "minBytes", 1_000_000,
            "maxWaitMs", waits ? 30_000 : 0, "entries",
            IntStream.range(0, PARTITIONS).mapToObj(i -> Map.of("queue", queue, "partition", "p" + i, "offset", next.get(i))).toList()));
        assertFalse(response.json().has("warnings"), response.text());
        for (int i = 0; i < PARTITIONS; i++) {
            JsonNode entry = response.json().get("entries").get(i);
            assertEquals(EACH, entry.get("highWatermark").asInt());
            for (JsonNode message : entry.get("records")) {
                assertEquals(next.set(i, next.get(i) + 1), message.get("offset").asInt());
            }
        }
        return response;
    }

    @ParameterizedTest
    @CsvSource({"1,2000", "1000,12000"})
    void theWholeResponseFitsAndEachPartitionGetsItsTurn(int payloadBytes, int maxBytes) {
        push(payloadBytes);
        for (int calls = 1; Collections.min(next) < EACH; calls++) {
            int length = fetch(maxBytes, false).text().length();
            assertTrue(length <= maxBytes && calls <= 5, length + " bytes in call " + calls);
            assertTrue(Collections.min(next) >= calls, next::toString);
        }
    }

    @Test
    void oneMessageComesWhateverItsSize() {
        push(1000);
        next.set(0, EACH);
        fetch(10, true);
        assertEquals(List.of(EACH, 1, 0, 0), next);
    }
}
