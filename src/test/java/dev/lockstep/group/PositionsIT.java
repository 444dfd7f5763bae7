package dev.lockstep.group;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.TestDatabase;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Positions with metadata are read up to 32 MB at once. */
@ArquillianTest
@RunAsClient
class PositionsIT {
    private final Broker broker = Broker.ofTestServer();
    private final String queue = Broker.unique("positions");

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @Test
    void readsPositionsUpToALimitOfBytes() {
        for (String partition : List.of("a", "b")) {
            broker.push(queue, partition, null, 1);
            broker.http().get("/api/v1/pop/queue/" + queue + "?consumerGroup=" + queue + "&subscriptionMode=all&autoAck=true");
        }
        Map<String, Object> all = Map.of("consumerGroup", queue);
        Map<String, Object> named = Map.of("consumerGroup", queue, "entries",
            List.of(Map.of("queue", queue, "partition", "b"), Map.of("queue", queue, "partition", "a")));

        setMetadata(16_000_000);
        assertEquals("a", read(all, 200).json().at("/entries/0/partition").textValue());
        assertEquals(16_000_000, read(all, 200).json().at("/entries/1/metadata").textValue().length());
        assertEquals("b", read(named, 200).json().at("/entries/0/partition").textValue());

        setMetadata(17_000_000);
        assertEquals("too_large", read(all, 413).json().get("code").textValue());
        assertEquals("too_large", read(named, 413).json().get("code").textValue());
        assertEquals(1, read(Map.of("consumerGroup", queue, "entries", List.of(Map.of("queue", queue, "partition", "a"))), 200)
            .json().at("/entries/0/offset").intValue());
    }

    /** In each of the two positions. Steps store less, so a real group needs thousands of partitions for as much. */
    private void setMetadata(int bytes) {
        TestDatabase.ofTestServer().execute("update lockstep.cursor set metadata = repeat('x', ?) where consumer_group = ?", bytes, queue);
    }

    private Response read(Map<String, Object> body, int status) {
        Response response = broker.http().post("/api/v1/consumer-groups/positions", body);
        assertEquals(status, response.status());
        return response;
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 30_000, 30_001})
    void readsThePositionsOfAnyNumberOfNames(int names) {
        Broker client = Broker.ofTestServer();
        String name = Broker.unique("names");
        List.of("p1", "p2").forEach(partition -> client.push(name + 1, partition, "m", 1));
        client.pop(name + 1, "consumerGroup=g&subscriptionMode=all&autoAck=true&partitions=2");
        Http.Response response = client.http().post("/api/v1/consumer-groups/positions", Map.of("consumerGroup", "g",
            "entries", IntStream.range(0, names).mapToObj(i -> Map.of("queue", name + i, "partition", "p" + i)).toList()));
        assertEquals(200, response.status(), response::text);
        assertEquals(IntStream.range(0, names).mapToObj(i -> i == 1 ? "1" : "null").toList(), response.json().findValuesAsText("offset"));
    }
}
