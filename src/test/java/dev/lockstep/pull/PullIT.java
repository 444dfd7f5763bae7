package dev.lockstep.pull;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.client.CallFailedException;
import dev.lockstep.client.LockstepClient;
import dev.lockstep.queues.Peek;
import dev.lockstep.queues.Picker;
import dev.lockstep.queues.Queues;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.step.StepRefusedException;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.TestDatabase;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

/** Temporary queues and groups, peeks and takes. */
@ArquillianTest
@RunAsClient
class PullIT {
    private static final List<String> WORK = List.of("ordered=false");

    private final LockstepClient client = new LockstepClient(URI.create("http://localhost:" + Integer.getInteger("test.http.port")));
    private final Queues queues = client.queues();
    private final Http http = Http.ofTestServer();
    private final String queue = Broker.unique("pull");

    @Deployment(testable = false)
    static WebArchive war() {
        return LockstepArchive.with();
    }

    private void push(String to, String partition, int count) {
        Step step = new Step();
        IntStream.range(0, count).forEach(i -> step.push(Push.to(to, i).partition(partition)));
        client.apply(step);
    }

    private Optional<Long> take(String partition, Long... offsets) {
        return queues.take(queue, partition, List.of(offsets), 600).map(leased -> leased.head().offset());
    }

    private static long stored(String name) {
        return TestDatabase.ofTestServer()
            .number("select sum(p.next_offset - p.log_start) from lockstep.partition p"
                + " join lockstep.queue q on q.id = p.queue_id where q.name = ?", name);
    }

    @Test
    void releasesAsIfNothingHadBeenDelivered() {
        queues.open(queue, "g", WORK, 0);
        for (String partition : List.of("Default", "named")) {
            push(queue, partition, 3);
            List<Queues.Leased> batch = queues.popMany(queue, "g", 600, 10);
            Map<String, ?> withoutGroup = Map.of("leaseId", batch.get(0).ack().leaseId(), "offsets", List.of(0));
            assertEquals(400, http.post("/api/v1/pull/release", withoutGroup).status());
            client.apply(new Step().ack(batch.get(0).ack()));
            queues.release(batch.subList(1, 3));
            List<Queues.Leased> again = queues.popMany(queue, "g", 600, 10);
            assertEquals(List.of("1:1", "2:1"), again.stream().map(one -> one.head().offset() + ":" + one.attempt()).toList());

            queues.release(batch);
            assertEquals(List.of(), queues.popMany(queue, "g", 600, 10), "an earlier lease releases nothing");
        }
    }

    @Test
    void shortensALeaseOnlyToOneOfItsUnsettledMessages() {
        queues.open(queue, "g", WORK, 0);
        push(queue, "named", 5);
        List<Queues.Leased> batch = queues.popMany(queue, "g", 600, 10);
        client.apply(new Step().ack(batch.get(0).ack()));
        String partition = Long.toString(batch.get(0).ack().partitionId());
        BiFunction<String, Long, Integer> shorten = (group, last) -> http.post("/api/v1/pull/shorten", Map.of("consumerGroup", group,
            "leaseId", batch.get(0).ack().leaseId(), "partitionId", partition, "lastOffset", last)).status();

        assertEquals(List.of(400, 400, 204, 204, 204), List.of(shorten.apply("other", 1L), shorten.apply("g", -1L), shorten.apply("g", 0L),
            shorten.apply("g", 2L), shorten.apply("g", 3L)));

        assertThrows(StepRefusedException.class, () -> client.apply(new Step().ack(batch.get(3).ack())));
        client.apply(new Step().ack(batch.get(1).ack()));
        assertEquals(List.of(), queues.popMany(queue, "g", 600, 10), "the rest of the lease still holds the partition");
        client.apply(new Step().ack(batch.get(2).ack()));
        assertEquals(204, shorten.apply("g", 3L), "the lease has ended");
        assertEquals(List.of("3:1", "4:1"),
            queues.popMany(queue, "g", 600, 10).stream().map(one -> one.head().offset() + ":" + one.attempt()).toList());
        assertEquals(400, http.post("/api/v1/pull/shorten", Map.of("leaseId", batch.get(0).ack().leaseId())).status());
    }

    @Test
    void refusesAReleaseOrAJoinThatMakesNoSense() {
        queues.open(queue, "g", WORK, 0);
        push(queue, null, 1);
        String lease = queues.popMany(queue, "g", 600, 1).get(0).ack().leaseId();
        for (Map<String, ?> body : List.of(Map.of("leaseId", lease), Map.of("offsets", List.of(0)),
                Map.of("leaseId", "x", "offsets", List.of(0)), Map.of("leaseId", lease, "offsets", List.of(-1)),
                Map.of("leaseId", lease, "offsets", List.of()))) {
            assertEquals(400, http.post("/api/v1/pull/release", body).status(), body::toString);
        }
        assertEquals("options must be a list",
            http.post("/api/v1/pull/open", Map.of("queue", queue, "options", Map.of())).json().get("error").asText());
        assertEquals(List.of(200, 400, 404, 400), Stream.of(Map.of("queue", queue, "consumerGroup", "g", "expiryHeader", "until"),
            Map.of("queue", queue, "consumerGroup", "g", "expiryHeader", "Until"), Map.of("queue", queue, "consumerGroup", "other"),
            Map.of("queue", queue)).map(body -> http.post("/api/v1/pull/join", body).status()).toList());
    }

    @Test
    void deliversWhatHasExpiredOnlyWithTheHeaderThatTheGroupNames() {
        queues.open(queue, "g", WORK, 0);
        assertTrue(queues.join(queue, "g", "until").isPresent());
        for (String partition : List.of("Default", "named")) {
            Push expired = Push.to(queue, 1).partition(partition).ttl(Duration.ofMillis(1)).delay(Duration.ofMillis(2));
            client.apply(new Step().push(expired).push(expired.header("not-until", "{\"until\":\"1\"}"))
                .push(expired.header("until", "1")));
            assertEquals(2, Awaitility.await().atMost(Duration.ofMinutes(1))
                .until(() -> queues.pop(queue, "g", 600, Duration.ZERO), Optional::isPresent).orElseThrow().head().offset());
        }
        assertEquals(4, client.deadLetters(queue, 10, 0).size());
    }

    @Test
    void deletesOnlyWhatIsTemporaryOrHasNoReader() throws Exception {
        List<String> passing = List.of("retentionEnabled=true", "completedRetentionSeconds=1", "keepWithoutReaders=false");
        assertTrue(queues.open(queue, "reader", passing, 0).created());
        push(queue, null, 1);
        queues.open(queue + "-unread", "", passing, 0);
        push(queue + "-unread", null, 1);
        assertEquals(new Queues.Opened(false, true), queues.open(queue, "", WORK, 0));
        for (String group : List.of("", "reader")) {
            assertEquals(409, assertThrows(CallFailedException.class, () -> queues.open(queue, group, WORK, 1)).status());
            queues.close(queue, group);
        }
        assertEquals(400, assertThrows(CallFailedException.class, () -> queues.open(queue, "g", WORK, 86_401)).status());
        queues.open(queue + "-renewed", "", WORK, 1);
        queues.open(queue + "-renewed", "", WORK, 86_400);
        queues.open(queue + "-left", "", WORK, 1);

        Awaitility.await().atMost(Duration.ofSeconds(90)).until(() -> !queues.exists(queue + "-left") && stored(queue + "-unread") == 0);

        assertTrue(queues.exists(queue + "-renewed"));
        assertEquals(1, stored(queue));
    }

    @Test
    void picksAMessageFarBehindTheCursorAndLeavesAllOthers() throws Exception {
        queues.open(queue, "", WORK, 0);
        push(queue, null, 5200);
        Picker picker = new Picker(queue, queues::peek, head -> head.offset() == 5100);

        assertEquals(Optional.of(5100L), picker.next((partition, offsets) -> take(partition, offsets.toArray(Long[]::new)), one -> one));

        assertEquals(Optional.of(7L), take("Default", 5100L, 7L, 3L));
        List<Long> left = Stream.generate(() -> Broker.messages(new Broker(http).pop(queue, "batch=2000&autoAck=true")))
            .takeWhile(some -> !some.isEmpty()).flatMap(List::stream).map(message -> message.get("offset").asLong()).toList();
        assertEquals(LongStream.range(0, 5200).filter(offset -> offset != 7 && offset != 5100).boxed().toList(), left);
    }

    @Test
    void takesOnlyTheNextMessageOfAPartitionInOrder() throws Exception {
        push(queue, "p", 3);
        assertEquals(List.of(1, 3), Stream.of(true, false).map(next -> queues.peek(Peek.ofNamed(queue, next)).size()).toList());
        assertEquals(Optional.empty(), take("p", 1L));
        assertEquals(Optional.of(0L), take("p", 1L, 0L));
        assertEquals(List.of(0, 2), Stream.of(true, false).map(next -> queues.peek(Peek.ofNamed(queue, next)).size()).toList());
    }

    @Test
    void obeysPausesAndLimits() throws Exception {
        queues.open(queue, "", List.of("ordered=false", "maxLeased=1"), 0);
        push(queue, null, 3);
        String pause = http.post("/api/v1/pauses", Map.of("queue", queue)).json().get("id").asText();
        assertEquals(Optional.empty(), take("Default", 1L));
        http.delete("/api/v1/pauses/" + pause);
        assertEquals(Optional.of(1L), take("Default", LongStream.rangeClosed(1, 64).boxed().toArray(Long[]::new)));
        assertEquals(Optional.empty(), take("Default", 2L, Long.MAX_VALUE));
        assertEquals(400, assertThrows(CallFailedException.class, () -> take("Default", LongStream.rangeClosed(0, 64).boxed()
            .toArray(Long[]::new))).status());
    }
}
