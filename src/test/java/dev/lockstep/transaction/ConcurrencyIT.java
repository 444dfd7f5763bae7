package dev.lockstep.transaction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.Race;
import dev.lockstep.testing.StepRequest;
import dev.lockstep.testing.TestDatabase;
import java.sql.Connection;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.awaitility.Awaitility;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

/** Calls that conflict with each other at the same moment. */
@ArquillianTest
@RunAsClient
class ConcurrencyIT {
    private static final int CALLERS = 16;
    private final Broker broker = Broker.ofTestServer();

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @Test
    void onlyOneOfSixteenCallersCreatesARequiredKey() {
        String queue = Broker.unique("gate");
        for (int round = 0; round < 10; round++) {
            String gate = queue + "-" + round;
            List<JsonNode> responses = Race.of(CALLERS, caller -> broker.commit(new StepRequest()
                    .push(queue, "p", gate + "-" + caller, caller).increment("gates", queue).gate("gates", gate)).json());

            assertEquals(1, count(responses, "success"), "winners");
            responses.stream().filter(response -> !succeeded(response)).forEach(lost -> {
                assertEquals("kv_precondition", lost.get("reason").textValue());
                assertEquals("exists", lost.get("kvReason").textValue());
                assertTrue(lost.get("value").booleanValue());
            });
            assertEquals(round + 1, broker.key("gates", queue).get("value").intValue());
        }
        assertDense(broker.drain(queue), 10);
    }

    /** The step has found no timer, and meets one when it writes. */
    @Test
    void stepReplacesATimerCreatedMeanwhile() throws Exception {
        String queue = Broker.unique("timer");
        TestDatabase database = TestDatabase.ofTestServer();
        broker.commit(new StepRequest().timer(queue, "model", 86_400_000));
        CompletableFuture<Response> step;
        try (Connection holder = database.open(); Statement statement = holder.createStatement()) {
            holder.setAutoCommit(false);
            statement.execute("create temporary table copy as select * from lockstep.timer where queue_name = '" + queue
                + "'; update copy set timer_key = 'b', message_id = gen_random_uuid(); insert into lockstep.timer select * from copy");
            step = CompletableFuture.supplyAsync(() -> broker.commit(new StepRequest().timer(queue, "a", 3_600_000)
                .timer(queue, "b", 3_600_000).timer(queue, "model", 3_600_000)));
            // longer than a batch waits
            Awaitility.await().until(() -> database.number(
                "select count(*) from pg_locks where not granted and waitstart < clock_timestamp() - interval '0.3 seconds'") > 0);
            holder.commit();
        }

        JsonNode response = step.get(30, TimeUnit.SECONDS).json();
        assertEquals(List.of("scheduled", "rescheduled", "rescheduled"), response.findValuesAsText("status"), response.toString());
        assertEquals(response.findValuesAsText("messageId"),
            database.texts("select message_id::text from lockstep.timer where queue_name = '" + queue + "' order by timer_key"));
    }

    @Test
    void positionKeepsTheCountOfACursorCreatedMeanwhile() throws Exception {
        String queue = Broker.unique("position");
        broker.push(queue, "read", null, 0);
        broker.push(queue, "p", null, 0);
        broker.push(queue, "out", null, 0);
        broker.http().get("/api/v1/pop/queue/" + queue + "/partition/read?consumerGroup=late&subscriptionMode=all&autoAck=true");
        TestDatabase database = TestDatabase.ofTestServer();
        CompletableFuture<Response> step;
        try (Connection holder = database.open(); Statement statement = holder.createStatement()) {
            holder.setAutoCommit(false);
            statement.execute("select from lockstep.partition p join lockstep.queue q on q.id = p.queue_id where q.name = '" + queue
                + "' and p.name = 'out' for no key update of p");
            step = CompletableFuture.supplyAsync(() ->
                broker.commit(new StepRequest().push(queue, "out", null, 1).position(queue, "late", "p", 1)));
            Awaitility.await().until(() ->
                database.number("select count(*) from pg_locks where not granted and locktype = 'transactionid'") > 0);
            assertEquals(200, broker.http().get("/api/v1/pop/queue/" + queue
                + "/partition/p?consumerGroup=late&subscriptionMode=all&autoAck=true").status());
            holder.rollback();
        }

        assertTrue(succeeded(step.get(30, TimeUnit.SECONDS).json()));
        assertEquals(1, broker.position("late", queue, "p"));
        assertEquals(1, database.number("select c.total_consumed from lockstep.cursor c join lockstep.partition p on p.id = c.partition_id"
            + " join lockstep.queue q on q.id = p.queue_id where q.name = ? and p.name = 'p' and c.consumer_group = 'late'", queue));
    }

    @Test
    void stepsWithTheSamePartsInAnyOrderDoNotDeadlock() {
        long deadlocks = TestDatabase.deadlocksOfTestServer();
        String name = Broker.unique("order");
        int steps = 15;
        List<String> names = IntStream.range(0, 4).mapToObj(i -> name + "-" + i).toList();
        names.forEach(queue -> broker.push(queue, "p", null, "first"));

        Race.of(CALLERS, caller -> {
            Random random = new Random(caller);
            for (int i = 0; i < steps; i++) {
                StepRequest step = new StepRequest();
                for (String one : shuffled(names, random)) {
                    step.push(one, "p", null, caller).increment("orders", one).timer(one, "timer-" + i % 3, 86_400_000);
                }
                shuffled(names, random).forEach(queue -> step.position(queue, "readers", "p", 1));
                Response response = broker.commit(step);
                assertEquals(200, response.status(), response.text());
                assertTrue(succeeded(response.json()), response.text());
            }
            return null;
        });

        for (String one : names) {
            assertEquals(CALLERS * steps, broker.key("orders", one).get("value").intValue());
            assertDense(broker.drain(one), CALLERS * steps + 1);
        }
        assertEquals(deadlocks, TestDatabase.deadlocksOfTestServer());
    }

    private static List<String> shuffled(List<String> names, Random random) {
        List<String> copy = new ArrayList<>(names);
        Collections.shuffle(copy, random);
        return copy;
    }

    @Test
    void offsetsStayDenseWhenStepsRollBack() {
        String queue = Broker.unique("dense");
        broker.push(queue, "p", "known", 0);
        broker.commit(new StepRequest().gate("dense", queue));

        List<Integer> stored = Race.of(CALLERS, caller -> {
            int mine = 0;
            for (int i = 0; i < 20; i++) {
                String id = caller + "-" + i;
                mine += switch (i % 4) {
                    case 0 -> queued(broker.push(queue, "p", id, id));
                    case 1 -> succeeded(broker.commit(new StepRequest().push(queue, "p", id, id)).json()) ? 1 : 0;
                    case 2 -> succeeded(broker.commit(new StepRequest().push(queue, "p", id, id).push(queue, "p", "known", id)).json()) ? 1 : 0;
                    default -> succeeded(broker.commit(new StepRequest().push(queue, "p", id, id).gate("dense", queue)).json()) ? 1 : 0;
                };
            }
            return mine;
        });

        int expected = 1 + CALLERS * 10;
        assertEquals(expected - 1, stored.stream().mapToInt(Integer::intValue).sum());
        List<JsonNode> messages = broker.drain(queue);
        assertDense(messages, expected);
        List<String> created = messages.stream().map(message -> message.get("createdAt").textValue()).toList();
        assertEquals(created.stream().sorted().distinct().toList(), created);
    }

    private static int queued(Response push) {
        assertEquals(201, push.status(), push.text());
        return push.json().at("/0/status").textValue().equals("queued") ? 1 : 0;
    }

    @Test
    void onlyOneOfSixteenCallersAcksALeasedMessage() {
        String queue = Broker.unique("fenced");
        for (int round = 0; round < 5; round++) {
            broker.push(queue, "p", queue + round, round);
            JsonNode message = Broker.messages(broker.pop(queue, "consumerGroup=g&subscriptionMode=all")).get(0);
            List<JsonNode> responses = Race.of(CALLERS, caller ->
                    broker.commit(new StepRequest().ack(message).increment("fenced", queue)).json());

            assertEquals(1, count(responses, "success"));
            assertEquals(CALLERS - 1, responses.stream().filter(response -> "rejected_ack".equals(response.path("reason").textValue())).count());
            assertEquals(round + 1, broker.key("fenced", queue).get("value").intValue());
            assertEquals(round + 1, broker.position("g", queue, "p"));
        }
    }

    @Test
    void concurrentFirstPopsDeliverEachMessageOnce() {
        String queue = Broker.unique("first");
        int partitions = 20;
        int each = 10;
        List<Map<String, Object>> items = new ArrayList<>();
        for (int i = 0; i < partitions * each; i++) {
            items.add(Broker.item(queue, "p" + i % partitions, "m" + i, i));
        }
        broker.push(items);

        List<List<JsonNode>> taken = Race.of(CALLERS, caller -> {
            List<JsonNode> mine = new ArrayList<>();
            List<JsonNode> some;
            do {
                some = Broker.messages(broker.pop(queue, "wait=true&timeout=1500&consumerGroup=g&subscriptionMode=all&batch=7&partitions=3"));
                some.forEach(message -> assertTrue(broker.ack(message, "completed").json().at("/0/success").booleanValue()));
                mine.addAll(some);
            } while (!some.isEmpty());
            return mine;
        });

        List<JsonNode> all = taken.stream().flatMap(List::stream).toList();
        assertEquals(partitions * each, all.size());
        assertEquals(partitions * each, all.stream().map(message -> message.get("data").intValue()).distinct().count());
        assertTrue(all.stream().allMatch(message -> message.get("deliveryAttempt").intValue() == 1));
    }

    @Test
    void workersThatPopWithEachStepGetEachMessageOnceAndInOrder() {
        String queue = Broker.unique("loop");
        int partitions = 6;
        int each = 40;
        List<Map<String, Object>> items = new ArrayList<>();
        for (int i = 0; i < partitions * each; i++) {
            items.add(Broker.item(queue, "p" + i % partitions, "m" + i, i));
        }
        broker.push(items);

        List<Integer> withStep = Race.of(CALLERS, caller -> {
            int steps = 0;
            List<JsonNode> next = popOne(queue);
            while (!next.isEmpty()) {
                JsonNode message = next.get(0);
                String partition = message.get("partition").textValue();
                JsonNode response = broker.commit(new StepRequest().ack(message).increment(queue, partition)
                    .push(queue + "-out", partition, message.get("transactionId").textValue(), message.get("data")).pop(queue, "g")).json();
                assertTrue(succeeded(response), response.toString());
                next = StreamSupport.stream(response.at("/pop/messages").spliterator(), false).toList();
                steps += next.size();
                next = next.isEmpty() ? popOne(queue) : next;
            }
            return steps;
        });

        assertTrue(withStep.stream().mapToInt(Integer::intValue).sum() > 0, "no step delivered a message");
        Map<String, List<Integer>> handled = broker.drain(queue + "-out").stream().collect(Collectors.groupingBy(
            message -> message.get("partition").textValue(), Collectors.mapping(message -> message.get("data").intValue(), Collectors.toList())));
        for (int p = 0; p < partitions; p++) {
            int first = p;
            assertEquals(IntStream.range(0, each).mapToObj(i -> first + i * partitions).toList(), handled.get("p" + p));
            assertEquals(each, broker.key(queue, "p" + p).get("value").intValue());
        }
    }

    private List<JsonNode> popOne(String queue) {
        return Broker.messages(broker.pop(queue, "wait=true&timeout=1500&consumerGroup=g&subscriptionMode=all&batch=1"));
    }

    private static long count(List<JsonNode> responses, String flag) {
        return responses.stream().filter(response -> response.get(flag).booleanValue()).count();
    }

    private static boolean succeeded(JsonNode response) {
        return response.get("success").booleanValue();
    }

    /** Checks that the offsets of one partition are 0, 1, 2 and so on. */
    private static void assertDense(List<JsonNode> messages, int size) {
        Stream<Long> offsets = messages.stream().map(message -> message.get("offset").longValue());
        assertEquals(LongStream.range(0, size).boxed().toList(), offsets.toList());
    }
}
