package dev.lockstep.pop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.HttpLine;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.Race;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

/** A pop takes at most 8 MB of messages, so that large ones do not fill the memory. */
@ArquillianTest
@RunAsClient
class LargeMessagesIT {
    private static final String MEGABYTE = "x".repeat(1_000_000);
    private static final String ALL = "consumerGroup=g&subscriptionMode=all&autoAck=true&batch=200";

    private final Broker broker = Broker.ofTestServer();
    private final String queue = Broker.unique("large");

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @Test
    void aPopTakesWhatFitsAndTheNextOneGoesOn() {
        push("p", 10);
        assertEquals(List.of(8, 2), List.of(pop(ALL), pop(ALL)));
    }

    @Test
    void aPopAlwaysTakesOneMessage() {
        assertEquals(201, broker.push(queue, "p", "larger", "x".repeat(9_000_000)).status());
        push("p", 1);
        assertEquals(List.of(1, 1), List.of(pop(ALL), pop(ALL)));
    }

    @Test
    void aPopOfSeveralPartitionsTakesWhatFits() {
        for (String partition : List.of("p", "q", "r")) {
            push(partition, 3);
        }
        assertEquals(List.of(6, 3), List.of(pop(ALL + "&partitions=9"), pop(ALL + "&partitions=9")));
    }

    @Test
    void measuresOnlyTheNextMessages() {
        push("p", 1);
        push("q", 1);
        assertEquals(2, pop(ALL + "&partitions=2"));
        for (String partition : List.of("p", "q")) {
            broker.push(IntStream.range(0, 100).mapToObj(i -> Broker.item(queue, partition, "small" + i, i)).toList());
        }
        assertEquals(200, pop(ALL + "&partitions=2"));
    }

    @Test
    void concurrentPopsEachTakeTheirMessage() {
        pop(ALL);
        IntStream.range(0, 12).forEach(partition -> push("p" + partition, 1));
        List<Response> responses = Race.of(12, caller -> broker.pop(queue, ALL));
        assertEquals(12, responses.stream().mapToInt(response -> Broker.messages(response).size()).sum());
    }

    /** The server has to keep what a slow client does not read. */
    @Test
    void refusesLargePopsWhileSlowClientsFillTheMemory() {
        assertEquals(201, broker.push(queue, "p", "large", "x".repeat(16_000_000)).status());
        String pop = "/api/v1/pop/queue/" + queue + "?subscriptionMode=all&consumerGroup=g";
        List<HttpLine> clients = new ArrayList<>();
        int status;
        do {
            HttpLine client = HttpLine.to(Integer.getInteger("test.http.port")).get(pop + clients.size());
            clients.add(client);
            status = client.status();
        } while (status == 200 && clients.size() < 30);
        assertEquals(429, status);

        clients.forEach(HttpLine::reset);
        Awaitility.await().until(() -> broker.http().get(pop + (clients.size() - 1)).status() == 200);
    }

    private void push(String partition, int messages) {
        for (int i = 0; i < messages; i++) {
            assertEquals(201, broker.push(queue, partition, "m" + i, MEGABYTE).status());
        }
    }

    private int pop(String parameters) {
        Response response = broker.pop(queue, parameters);
        return response.status() == 204 ? 0 : Broker.messages(response).size();
    }
}
