package dev.lockstep.client;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.TestQueue;
import dev.lockstep.worker.spi.Message;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What is particular to lists that return a step. The consumer suite has the rules that all lists share. */
@ArquillianTest
@RunAsClient
class StepListsIT {
    private final LockstepClient direct = new LockstepClient(Gateway.SERVER);
    private final String out = Broker.unique("out");
    private final List<List<Integer>> lists = new CopyOnWriteArrayList<>();
    private final Queue<String> steps = new ConcurrentLinkedQueue<>();
    private final Gateway gateway = new Gateway();
    private TestQueue queue;

    StepListsIT() throws IOException {
        gateway.watch((_, body) -> {
            if (body.contains("\"operations\"")) {
                steps.add(body);
            }
        });
    }

    @Deployment(testable = false)
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @AfterEach
    void stop() {
        gateway.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aListTakesOneCallThatAlsoPopsTheNext(boolean ordered) {
        consume(ordered, 40, (messages, _) -> followUps(messages));

        assertEquals(List.of(jobs(0, 4), jobs(4, 8)), lists.subList(0, 2));
        assertEquals(10, lists.size());
        assertEquals(jobs(0, 40), stored());
        assertEquals(10, steps.size());
        assertEquals(ordered ? 1 : 4, steps.element().split("\"type\":\"ack\"", -1).length - 1);
        assertTrue(gateway.calls("/pop/") <= 4, gateway.calls("/pop/") + " pops");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aDuplicateCostsNoOtherMessageItsFollowUp(boolean ordered) {
        direct.apply(new Step().push(Push.to(out, 1).transactionId("1")));

        consume(ordered, 8, (messages, _) -> followUps(messages));

        assertEquals(List.of(jobs(0, 4), List.of(0), List.of(1), List.of(2), List.of(3), jobs(4, 8)), lists);
        assertEquals(List.of(1, 0, 2, 3, 4, 5, 6, 7), stored());
    }

    @Test
    void aDuplicateWithinAListDropsTheWholeStepOfItsMessage() {
        consume(true, 4, (messages, _) -> {
            Step step = new Step();
            numbers(messages)
                .forEach(job -> step.push(Push.to(out + "-once", job).transactionId(job == 2 ? "1" : "" + job)).push(out, job));
            return step;
        });

        assertEquals(List.of(0, 1, 3), stored());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anotherOutcomeThanSuccessCountsOnlyForAMessageThatIsAlone(boolean ordered) {
        consume(ordered, 4, (messages, delivery) -> numbers(messages).contains(2) ? new Step().ack(delivery.ack().deadLetter("no customer"))
            : followUps(messages));

        assertEquals(List.of(0, 1, 3), stored());
        assertEquals(List.of("2"), queue.deadLetters().stream().map(letter -> letter.get("data").asText()).toList());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aListThatHasLostItsLeaseCommitsNothingAndDoesNotRunAgain(boolean ordered) {
        consume(ordered, 4, (messages, delivery) -> {
            if (lists.size() == 1) {
                direct.apply(new Step().ack(delivery.ack().deadLetter("skipped")));
            }
            return followUps(messages);
        });

        assertEquals(List.of(jobs(0, 4), jobs(1, 4)), lists);
        assertEquals(jobs(1, 4), stored());
    }

    record Order(int number) {
    }

    @Test
    void theExampleOfTheManualKeepsTheOrderOfEachPartition() {
        LockstepClient lockstep = direct;
        Step placed = new Step();
        jobs(0, 200).forEach(number -> placed.push(Push.to("paid-orders", new Order(number)).partition("customer-" + number % 8)));
        lockstep.apply(placed);

        Subscription orders = Subscription.to("paid-orders", "billing").concurrency(4).messagesPerTransaction(10);
        Consumer consumer = lockstep.consumeLists(orders, (messages, delivery) -> {
            Step step = new Step();
            messages.forEach(message -> step.push(Push.to("paid-receipts", message.as(Order.class)).partition(message.partition())));
            return step;
        });
        try (consumer) {
            await().until(() -> Broker.ofTestServer().drain("paid-receipts").size() >= 200);
        }
        List<JsonNode> receipts = Broker.ofTestServer().drain("paid-receipts");

        assertEquals(jobs(0, 200).stream().collect(Collectors.groupingBy(number -> "customer-" + number % 8)),
            receipts.stream().collect(Collectors.groupingBy(receipt -> receipt.get("partition").asText(),
                Collectors.mapping(receipt -> receipt.at("/data/number").asInt(), Collectors.toList()))));
    }

    @Test
    void refusesAcksInTheBackground() {
        Subscription subscription = Subscription.to(out, "g").messagesPerTransaction(4);

        assertThrows(IllegalArgumentException.class, () -> direct.consumeLists(subscription.batchAcks(true), (_, _) -> null));
        assertThrows(IllegalArgumentException.class, () -> direct.consumeLists(subscription.messagesPerAck(2), (_, _) -> null));
        assertTrue(assertThrows(IllegalArgumentException.class, () -> direct.consume(subscription, (_, _) -> null)).getMessage()
            .contains("consumeLists"));
    }

    private void consume(boolean ordered, int jobs, StepListHandler handler) {
        queue = new TestQueue("ordered", ordered, "retryLimit", 0);
        queue.pushAll(jobs(0, jobs));
        Subscription subscription = Subscription.to(queue.name(), "g").messagesPerTransaction(4);
        try (Consumer _ = gateway.client(Duration.ZERO).consumeLists(subscription, (messages, delivery) -> {
            lists.add(numbers(messages));
            return handler.onMessages(messages, delivery);
        })) {
            await().until(() -> queue.depth("g") == 0);
        }
    }

    private Step followUps(List<Message> messages) {
        Step step = new Step();
        numbers(messages).forEach(job -> step.push(Push.to(out, job).transactionId("" + job)));
        return step;
    }

    private static List<Integer> numbers(List<Message> messages) {
        return messages.stream().map(message -> message.as(Integer.class)).toList();
    }

    private static List<Integer> jobs(int from, int to) {
        return IntStream.range(from, to).boxed().toList();
    }

    private List<Integer> stored() {
        return Broker.ofTestServer().drain(out).stream().map(message -> message.get("data").asInt()).toList();
    }
}
