package dev.lockstep.limit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.Leases;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.SqlSession;
import dev.lockstep.testing.StepRequest;
import dev.lockstep.testing.TestDatabase;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Pops get what the limits of their queue allow, and wait for the rest. */
@ArquillianTest
@RunAsClient
class LimitsIT {
    private static final String WAIT = "&wait=true&timeout=30000";

    private final Broker broker = Broker.ofTestServer();
    private final String queue = Broker.unique("limited");

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    private void configure(Map<String, Object> options) {
        assertEquals(200, broker.http().post("/api/v1/configure", Map.of("queue", queue, "options", options)).status());
    }

    /** Each message has its own partition. */
    private void prepare(int messages, Map<String, Object> options) {
        configure(options);
        broker.push(IntStream.range(0, messages).mapToObj(i -> Broker.item(queue, "p" + i, "m" + i, i)).toList());
    }

    private Response pop(String group, String more) {
        return broker.pop(queue, "subscriptionMode=all&consumerGroup=" + group + more);
    }

    private List<JsonNode> messages(String group, String more) {
        return Broker.messages(pop(group, more));
    }

    @Test
    void consumersHaveNoMoreMessagesThanAllowed() {
        prepare(9, Map.of("maxLeased", 3));
        List<JsonNode> taken = new ArrayList<>(messages("g", "&batch=1"));
        taken.addAll(messages("g", "&batch=9&partitions=9"));
        assertEquals(3, taken.size());
        assertEquals(204, pop("g", "").status());
        assertEquals(3, messages("other", "&batch=9&partitions=9").size());

        for (int i = 3; i < 9; i++) {
            broker.ack(taken.get(i - 3), "completed");
            List<JsonNode> next = messages("g", "&batch=9&partitions=9");
            assertEquals(1, next.size());
            taken.addAll(next);
        }
        assertEquals(9, taken.stream().map(message -> message.get("transactionId")).distinct().count());
    }

    @ParameterizedTest
    @CsvSource({"true, queue", "false, queue", "true, prefix", "true, /customer"})
    void theNextPopAfterABacklogGetsANewJob(boolean isOrdered, String limitKey) {
        configure(Map.of("ordered", isOrdered, "maxLeased", 1, "limitKey", limitKey));
        push(IntStream.range(0, 20).mapToObj(i -> "c/" + i).toArray(String[]::new));
        for (int i = 0; i < 20; i++) {
            broker.ack(messages("g", WAIT).get(0), "completed");
        }
        push("c/new");
        assertEquals(1, messages("g", "").size());
    }

    /** The open transaction stands for a pop on another node, which creates the same cursor. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPopThatLosesItsPartitionUsesNothingOfTheRate(boolean autoAck) throws Exception {
        prepare(9, Map.of("rateLimit", 3, "rateInterval", 86_400));
        try (SqlSession other = SqlSession.open().run("""
                insert into lockstep.cursor (partition_id, consumer_group, committed)
                select p.id, 'g', 0 from lockstep.partition p join lockstep.queue q on q.id = p.queue_id
                where q.name = ? and p.name = 'p0'""", queue)) {
            CompletableFuture<Response> losing = broker.http().sendAsync("GET",
                "/api/v1/pop/queue/" + queue + "/partition/p0?consumerGroup=g&subscriptionMode=all&autoAck=" + autoAck, null);
            TestDatabase.ofTestServer().awaitWaiting(other.connection(), "");
            other.commit();
            assertEquals(204, losing.join().status());
        }
        assertEquals(3, messages("g", "&batch=9&partitions=9").size());
    }

    @Test
    void aBatchOfOnePartitionIsCutToWhatIsAllowed() {
        prepare(0, Map.of("maxLeased", 4));
        broker.push(IntStream.range(0, 10).mapToObj(i -> Broker.item(queue, "p", "m" + i, i)).toList());
        List<JsonNode> first = messages("g", "&batch=10");
        assertEquals(4, first.size());
        broker.ack(first.get(3), "completed");
        assertEquals(List.of("m4", "m5", "m6", "m7"),
            messages("g", "&batch=10").stream().map(message -> message.get("transactionId").textValue()).toList());
    }

    @Test
    void anAckWakesAPopThatWaits() throws Exception {
        prepare(2, Map.of("maxLeased", 1));
        JsonNode first = messages("g", "&batch=1").get(0);
        CompletableFuture<Response> second = broker.popAsync(queue, "consumerGroup=g&batch=1" + WAIT);
        assertFalse(second.isDone());
        broker.ack(first, "completed");
        assertEquals(1, Broker.messages(second.get(30, TimeUnit.SECONDS)).size());
    }

    /** The lease has two more messages. */
    @Test
    void anAckOfAPartOfALeaseMakesRoom() throws Exception {
        prepare(0, Map.of("maxLeased", 3));
        broker.push(IntStream.range(0, 3).mapToObj(i -> Broker.item(queue, "p", "m" + i, i)).toList());
        List<JsonNode> taken = messages("g", "&batch=3");
        assertEquals(3, taken.size());
        broker.push(queue, "other", null, 1);
        CompletableFuture<Response> waiting = broker.popAsync(queue, "consumerGroup=g&batch=9" + WAIT);
        broker.ack(taken.get(0), "completed");
        assertEquals(1, Broker.messages(waiting.get(30, TimeUnit.SECONDS)).size());
    }

    @Test
    void anExpiredLeaseGivesItsPlaceBack() {
        prepare(2, Map.of("maxLeased", 1));
        List<JsonNode> taken = messages("g", "&batch=1&leaseSeconds=600");
        assertEquals(1, taken.size());
        assertEquals(204, pop("g", "&batch=1").status());
        Leases.end(queue);
        assertEquals(1, messages("g", "&batch=2&partitions=2" + WAIT).size());
    }

    @Test
    void allGroupsTogetherHaveNoMoreThanASharedLimit() throws Exception {
        prepare(4, Map.of("maxLeased", 2, "sharedLimits", true));
        List<JsonNode> taken = messages("g", "&batch=1");
        assertEquals(1, messages("other", "&batch=9&partitions=9").size());
        assertEquals(204, pop("g", "").status());
        CompletableFuture<Response> waiting = broker.popAsync(queue, "consumerGroup=other&batch=1" + WAIT);
        broker.ack(taken.get(0), "completed");
        assertEquals(1, Broker.messages(waiting.get(30, TimeUnit.SECONDS)).size());
    }

    @Test
    void deliversAsManyMessagesInAnIntervalAsAllowed() {
        prepare(8, Map.of("rateLimit", 3, "rateInterval", 3));
        long start = System.nanoTime();
        assertEquals(3, messages("g", "&batch=9&partitions=9&autoAck=true").size());
        int delivered = 3;
        while (delivered < 5) {
            delivered += messages("g", "&batch=9&partitions=9&autoAck=true" + WAIT).size();
        }
        long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
        assertTrue(millis >= 990L * (delivered - 3), delivered + " messages in " + millis + " ms");
    }

    @Test
    void aStepThatSettlesItsMessageGetsTheNextOne() {
        prepare(3, Map.of("maxLeased", 1));
        JsonNode message = messages("g", "&batch=1").get(0);
        for (int i = 0; i < 2; i++) {
            JsonNode answer = broker.commit(new StepRequest().ack(message).pop(queue, "g")).json();
            assertEquals(1, answer.at("/pop/messages").size(), answer.toString());
            message = answer.at("/pop/messages/0");
        }
    }

    @Test
    void aStepGetsNoMoreThanAPop() {
        prepare(3, Map.of("maxLeased", 2));
        JsonNode message = messages("g", "&batch=1").get(0);
        assertEquals(1, popOfStep(new StepRequest().push(queue, "other", null, 1)));
        assertEquals(0, popOfStep(new StepRequest().push(queue, "other", null, 1)));
        assertEquals(1, popOfStep(new StepRequest().ack(message)));
    }

    private int popOfStep(StepRequest step) {
        return broker.commit(step.pop(queue, "g")).json().at("/pop/messages").size();
    }

    /** The next one is allowed after half a day. */
    @Test
    void popsAndStepsShareTheRate() {
        prepare(5, Map.of("rateLimit", 2, "rateInterval", 86_400));
        assertEquals(1, messages("g", "&batch=1").size());
        assertEquals(1, popOfStep(new StepRequest().push(queue, "other", null, 1)));
        assertEquals(0, popOfStep(new StepRequest().push(queue, "other", null, 1)));
        assertEquals(204, pop("g", "").status());
        assertEquals(2, messages("other", "&batch=9&partitions=9").size());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1000})
    void aNewLimitCountsWhatConsumersHaveAndItsEndLetsTheRestGo(int rateBefore) {
        prepare(6, Map.of("rateLimit", rateBefore));
        assertEquals(2, messages("g", "&batch=2&partitions=2").size());
        configure(Map.of("maxLeased", 3));
        assertEquals(1, messages("g", "&batch=9&partitions=9").size());
        configure(Map.of("limitKey", "prefix"));
        for (int taken = 0; taken < 3;) {
            taken += messages("g", "&batch=1" + WAIT).size();
        }
        configure(Map.of("limitKey", "queue"));
        broker.push(queue, "other", null, 1);
        assertEquals(204, pop("g", "").status());
        configure(Map.of("maxLeased", 0));
        assertEquals(1, messages("g", "&batch=9&partitions=9" + WAIT).size());
    }

    @Test
    void aLimitCountsWhatConsumersGotWhileThereWasNone() {
        prepare(6, Map.of("maxLeased", 2));
        assertEquals(2, messages("g", "&batch=9&partitions=9").size());
        configure(Map.of("maxLeased", 0));
        for (int taken = 0; taken < 3; taken++) {
            assertEquals(1, messages("g", "&batch=1" + WAIT).size());
        }
        configure(Map.of("maxLeased", 5));
        assertEquals(204, pop("g", "").status());
    }

    @Test
    void aShorterIntervalAppliesAtOnce() {
        prepare(2, Map.of("rateLimit", 1, "rateInterval", 86_400));
        assertEquals(1, messages("g", "&batch=2&partitions=2").size());
        assertEquals(204, pop("g", "").status());
        configure(Map.of("rateInterval", 1));
        assertEquals(1, messages("g", "&batch=2&partitions=2" + WAIT).size());
    }

    @Test
    void aNewQueueWithTheSameNameBeginsAnew() {
        Map<String, Object> options = Map.of("maxLeased", 1, "rateLimit", 1, "rateInterval", 86_400);
        prepare(1, options);
        assertEquals(1, messages("g", "").size());
        broker.http().delete("/api/v1/resources/queues/" + queue);
        prepare(2, options);
        assertEquals(1, messages("g", "&batch=2&partitions=2" + WAIT).size());
        assertEquals(204, pop("g", "").status());
    }

    @Test
    void aGroupThatIsMovedGivesItsPlacesBack() throws Exception {
        prepare(2, Map.of("maxLeased", 1));
        String partition = messages("g", "&batch=1").get(0).get("partition").textValue();
        CompletableFuture<Response> waiting = broker.popAsync(queue, "consumerGroup=g&batch=1" + WAIT);
        broker.http().post("/api/v1/consumer-groups/g/queues/" + queue + "/partitions/" + partition + "/seek", Map.of("toEnd", true));
        assertEquals(1, Broker.messages(waiting.get(30, TimeUnit.SECONDS)).size());
    }

    /** Its lease has expired once, and others have the place. */
    @Test
    void aMessageThatALimitHoldsBackIsNoDeadLetter() {
        prepare(1, Map.of("maxLeased", 1, "maxDeliveries", 2));
        messages("g", "&batch=1&leaseSeconds=1");
        broker.push(queue, "other", null, "other");
        JsonNode other = pinned("other", "&leaseSeconds=30" + WAIT);
        for (int i = 0; i < 3; i++) {
            assertEquals(204, broker.http().get("/api/v1/pop/queue/" + queue + "/partition/p0?consumerGroup=g").status());
        }
        broker.ack(other, "completed");
        assertEquals("m0", pinned("p0", WAIT).get("transactionId").textValue());
    }

    private JsonNode pinned(String partition, String more) {
        return broker.http().get("/api/v1/pop/queue/" + queue + "/partition/" + partition + "?consumerGroup=g" + more).json().at("/messages/0");
    }

    // -- keys ------------------------------------------------------------------------------------------------

    private void push(String... partitions) {
        broker.push(Arrays.stream(partitions).map(partition -> Broker.item(queue, partition, null, 1)).toList());
    }

    private static List<String> partitions(List<JsonNode> messages) {
        return messages.stream().map(message -> message.get("partition").textValue()).sorted().toList();
    }

    @Test
    void partitionsWithTheSamePrefixShareALimit() throws Exception {
        configure(Map.of("maxLeased", 2, "limitKey", "prefix"));
        push("a/1", "a/2", "a/3", "a/4", "a", "b/1");
        List<JsonNode> taken = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            // what a limit holds back does not keep the pop from others
            taken.addAll(messages("g", "&batch=1"));
        }
        assertEquals(204, pop("g", "").status());
        assertEquals(List.of("a", "a/1", "a/2", "b/1"), partitions(taken));

        CompletableFuture<Response> waiting = broker.popAsync(queue, "consumerGroup=g&batch=1" + WAIT);
        broker.ack(taken.stream().filter(message -> message.get("partition").textValue().equals("a/1")).findFirst().orElseThrow(), "completed");
        assertEquals(List.of("a/3"), partitions(Broker.messages(waiting.get(30, TimeUnit.SECONDS))));
    }

    @Test
    void aPartitionThatIsNamedLikeItsPrefixSharesTheLimit() {
        configure(Map.of("maxLeased", 2, "limitKey", "prefix"));
        push("a/", "a/1", "a/2", "b");
        List<String> taken = partitions(messages("g", "&batch=9&partitions=9"));
        assertEquals(3, taken.size());
        assertEquals(List.of("b"), taken.subList(2, 3));
        assertEquals(204, pop("g", "").status());
    }

    @Test
    void groupsTakeTurnsOnAPartitionWithASharedLimit() throws Exception {
        configure(Map.of("maxLeased", 1, "limitKey", "partition", "sharedLimits", true));
        push("a", "b");
        List<JsonNode> taken = messages("g", "&batch=1");
        assertEquals(List.of("b"), partitions(messages("other", "&batch=9&partitions=9")));
        CompletableFuture<Response> waiting = broker.popAsync(queue, "consumerGroup=other&batch=9" + WAIT);
        broker.ack(taken.get(0), "completed");
        assertEquals(partitions(taken), partitions(Broker.messages(waiting.get(30, TimeUnit.SECONDS))));
    }

    @Test
    void eachPartitionHasARateOfItsOwn() {
        configure(Map.of("rateLimit", 2, "rateInterval", 86_400, "limitKey", "partition"));
        push("a", "a", "a", "b", "b", "b", "c");
        assertEquals(List.of("a", "a", "b", "b", "c"), partitions(messages("g", "&batch=9&partitions=9")));
        assertEquals(List.of("a", "a", "b", "b", "c"), partitions(messages("other", "&batch=9&partitions=9&autoAck=true")));
        assertEquals(204, pop("other", "").status());
    }

    private Map<String, Object> ofCustomer(String partition, Object customer) {
        return Broker.item(queue, partition, null, Map.of("by", Map.of("customer", customer)));
    }

    @Test
    void messagesWithTheSameValueInAFieldShareALimit() throws Exception {
        configure(Map.of("maxLeased", 2, "limitKey", "/by/customer"));
        broker.push(List.of(ofCustomer("order1", 7), ofCustomer("order2", 7), ofCustomer("order3", "7"), ofCustomer("order4", "x".repeat(5000)),
            Broker.item(queue, "none1", null, 1), Broker.item(queue, "none2", null, Map.of("by", 7)), ofCustomer("none3", List.of(7))));
        List<JsonNode> taken = messages("g", "&batch=9&partitions=9");
        assertEquals(List.of("none1", "none2", "order1", "order2", "order4"), partitions(taken));
        assertEquals(204, pop("g", "").status());

        CompletableFuture<Response> waiting = broker.popAsync(queue, "consumerGroup=g&batch=1" + WAIT);
        broker.ack(taken.stream().filter(message -> message.get("partition").textValue().equals("order2")).findFirst().orElseThrow(), "completed");
        assertEquals(List.of("order3"), partitions(Broker.messages(waiting.get(30, TimeUnit.SECONDS))));
    }

    @ParameterizedTest
    @CsvSource({"maxLeased,queue,limited", "maxLeased,prefix,limited", "maxLeased,/by/customer,limited", "maxLeased,partition,ready",
        "rateLimit,queue,limited", "rateLimit,/by/customer,limited"})
    void aPartitionSaysThatALimitHoldsItBack(String limit, String limitKey, String state) {
        configure(Map.of(limit, 2, "rateInterval", 86_400, "limitKey", limitKey));
        broker.push(List.of(ofCustomer("a/1", 7), ofCustomer("a/2", 7), ofCustomer("a/3", 7)));
        assertEquals(1, messages("g", "&batch=1").size());
        assertEquals(List.of("leased", "ready", "ready"), states());
        assertEquals(1, messages("g", "&batch=1").size());
        assertEquals(List.of("leased", "leased", state), states());
    }

    @Test
    void aPopThatWaitsOnOnePartitionIsWokenByTheAckOfAnother() throws Exception {
        configure(Map.of("maxLeased", 1, "limitKey", "/by/customer"));
        broker.push(IntStream.range(0, 8).mapToObj(i -> ofCustomer("p" + i, 7)).toList());
        List<Long> deliveredAt = new CopyOnWriteArrayList<>();
        List<Long> ackedAt = new CopyOnWriteArrayList<>();
        List<CompletableFuture<Void>> all = IntStream.range(0, 8).mapToObj(i -> CompletableFuture.runAsync(() -> {
            JsonNode message = pinned("p" + i, "&subscriptionMode=all" + WAIT);
            deliveredAt.add(System.nanoTime());
            assertEquals("p" + i, message.get("partition").asText());
            broker.ack(message, "completed");
            ackedAt.add(System.nanoTime());
        }, task -> new Thread(task).start())).toList();
        CompletableFuture.allOf(all.toArray(CompletableFuture[]::new)).get(30, TimeUnit.SECONDS);
        // each would look again after a second; a busy machine may delay some
        List<Long> waited = IntStream.range(0, 7).mapToObj(i -> (deliveredAt.get(i + 1) - ackedAt.get(i)) / 1_000_000).sorted().toList();
        assertTrue(waited.get(3) < 500, waited + " ms");
    }

    private List<String> states() {
        return IntStream.rangeClosed(1, 3).mapToObj(i -> broker.http().get("/api/v1/resources/partitions/" + partitionId("a/" + i)).json()
            .at("/groups/0/state").asText()).toList();
    }

    private String partitionId(String partition) {
        return broker.http().get("/api/v1/resources/partitions?queue=" + queue + "&partition=" + partition).json().at("/partitions/0/partitionId").asText();
    }

    /** Each delivery has messages of one value, in the order of the partition. */
    @Test
    void valuesMayChangeWithinAPartition() {
        configure(Map.of("maxLeased", 2, "limitKey", "/by/customer"));
        broker.push(List.of(ofCustomer("p", "a"), ofCustomer("p", "a"), ofCustomer("p", "a"), ofCustomer("p", "b"), ofCustomer("p", "a")));
        for (int expected : new int[] {2, 1, 1, 1}) {
            List<JsonNode> taken = messages("g", "&batch=9" + WAIT);
            assertEquals(expected, taken.size());
            taken.forEach(message -> broker.ack(message, "completed"));
        }
    }

    /** The limit of a knows the partition, where the group has a message of b now. */
    @Test
    void aLeaseOnMessagesOfAnotherValueDoesNotCount() {
        configure(Map.of("maxLeased", 1, "limitKey", "/by/customer"));
        broker.push(List.of(ofCustomer("p", "a"), ofCustomer("p", "b")));
        broker.ack(messages("g", "").get(0), "completed");
        assertEquals(1, messages("g", WAIT).size());
        broker.push(List.of(ofCustomer("q", "a"), ofCustomer("r", "a")));
        assertEquals(1, messages("g", "&batch=9&partitions=9" + WAIT).size());
    }

    @Test
    void aPartitionGoesOnWhileOthersReachTheLimitOfItsLastMessage() {
        configure(Map.of("maxLeased", 2, "limitKey", "/by/customer"));
        broker.push(List.of(ofCustomer("p", "a"), ofCustomer("p", "b"), ofCustomer("q1", "a"), ofCustomer("q2", "a"), ofCustomer("q3", "a")));
        broker.ack(messages("g", "&batch=1").get(0), "completed");
        List<JsonNode> taken = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            taken.addAll(messages("g", "&batch=1"));
        }
        assertEquals(List.of("p", "q1", "q2"), partitions(taken));
    }

    /** Without a lease, and so without an ack. */
    @Test
    void aDeliveryThatSettlesMessagesGoesOnToOtherValues() {
        configure(Map.of("rateLimit", 1, "rateInterval", 86_400, "limitKey", "/by/customer"));
        broker.push(List.of(ofCustomer("p", "a"), ofCustomer("p", "b"), ofCustomer("q", "a"), ofCustomer("r", "a")));
        assertEquals(List.of("p"), partitions(messages("g", "&batch=9&partitions=9&autoAck=true")));
        assertEquals(List.of("p"), partitions(messages("g", "&batch=9&partitions=9&autoAck=true" + WAIT)));
        assertEquals(204, pop("g", "").status());
    }

    @Test
    void aPartitionIsNotHeldBackByTheLimitOfItsLastMessage() {
        configure(Map.of("rateLimit", 1, "rateInterval", 86_400, "limitKey", "/by/customer"));
        broker.push(List.of(ofCustomer("p", "a"), ofCustomer("p", "b"), ofCustomer("q", "a"), ofCustomer("q", "c")));
        JsonNode first = messages("g", "&batch=1").get(0);
        assertEquals(204, pop("g", "&batch=1").status());
        broker.ack(first, "completed");
        assertEquals("b", messages("g", "&batch=1").get(0).at("/data/by/customer").textValue());
        assertEquals(204, pop("g", "&batch=1").status());
    }
}
