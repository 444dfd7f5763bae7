package dev.lockstep.platform.contention;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.StepRequest;
import dev.lockstep.testing.relay.AimedCommit;
import dev.lockstep.testing.relay.Fate;
import dev.lockstep.testing.relay.RelayedServer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** While another call's commit is slow, a push does not overtake an earlier one whose client has timed out. */
class TimedOutPushesIT {
    private static final long TIMEOUT_MILLIS = 1000;

    private final Broker broker = new Broker(RelayedServer.server().http());
    private final String queue = Broker.unique("timed-out");
    private final List<CompletableFuture<Response>> sent = new ArrayList<>();

    /** Creates the partition {@code early} first, so that calls lock it before the others. */
    @BeforeEach
    void createPartitions() {
        Stream.of("early", "p", "q", "other").forEach(partition -> broker.push(queue, partition, null, 0));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        push other | push p       | step p
        push other | push p       | large p
        push other | push p q     | step p
        step other | step p       | push p
        step other | keyed p      | push p
        step early | push early p | push p""")
    void theSecondPushIsStoredAfterTheFirst(String slow, String first, String second) {
        try (AimedCommit commit = slowCommit(slow)) {
            assertFalse(isAnsweredInTime(send(first, 1)));
            isAnsweredInTime(send(second, 2));
        }

        assertEquals(List.of(0, 1, 2), stored("p").stream().distinct().toList());
    }

    @Test
    void smallPushesStillShareACommitAndOtherPartitionsDoNotWait() {
        try (AimedCommit commit = slowCommit("push other")) {
            for (int number = 1; number <= 3; number++) {
                assertFalse(isAnsweredInTime(send("push p", number)));
            }
            assertEquals(200, send("step q", 1).join().status());
        }

        assertEquals(List.of(0, 1, 2, 3), stored("p"));
        assertEquals(1, RelayedServer.server().database().number("""
            select count(distinct m.xmin::text) from lockstep.message m join lockstep.partition p on p.id = m.partition_id
            join lockstep.queue q on q.id = p.queue_id where q.name = ? and p.name = 'p'""", queue) - 1, "commits after the first");
    }

    /** The burst has more calls than are allowed to wait for locks. */
    @Test
    void aBurstBehindAPushThatWasGivenUpIsNotRefused() {
        try (AimedCommit commit = slowCommit("push other")) {
            assertFalse(isAnsweredInTime(send("push p", 1)));
            IntStream.range(0, 1100).forEach(i -> send("step p", 2));
            isAnsweredInTime(sent.get(sent.size() - 1));
        }

        assertEquals(Stream.concat(Stream.of(0, 1), Collections.nCopies(1100, 2).stream()).toList(), stored("p"));
    }

    private AimedCommit slowCommit(String call) {
        String marker = Broker.unique("slow");
        AimedCommit commit = RelayedServer.relay().aim(Fate.SLOW, marker);
        send(call, marker);
        return commit.awaitCaught();
    }

    /** @param call its kind and its partitions */
    private CompletableFuture<Response> send(String call, Object payload) {
        List<String> words = List.of(call.split(" "));
        String id = payload instanceof String marker ? marker : null;
        List<Map<String, Object>> items = words.stream().skip(1).map(partition -> Broker.item(queue, partition, id, payload)).toList();
        StepRequest step = new StepRequest().push(queue, words.get(1), id, payload);
        CompletableFuture<Response> response = switch (words.get(0)) {
            case "push" -> post("push", Map.of("items", items));
            case "large" -> post("push", Map.of("items", Collections.nCopies(11, items.get(0))));
            case "keyed" -> post("transaction", step.put("timed-out", queue, payload));
            default -> post("transaction", step);
        };
        sent.add(response);
        return response;
    }

    private CompletableFuture<Response> post(String route, Object body) {
        return broker.http().sendAsync("POST", "/api/v1/" + route, body);
    }

    private static boolean isAnsweredInTime(CompletableFuture<Response> response) {
        return response.thenApply(any -> true).completeOnTimeout(false, TIMEOUT_MILLIS, TimeUnit.MILLISECONDS).join();
    }

    private List<Integer> stored(String partition) {
        sent.stream().map(CompletableFuture::join).forEach(response -> assertTrue(response.status() < 300, response::text));
        return broker.drain(queue).stream().filter(message -> message.get("partition").asText().equals(partition))
            .map(message -> message.get("data").asInt()).toList();
    }
}
