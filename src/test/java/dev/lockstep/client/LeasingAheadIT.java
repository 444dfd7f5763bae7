package dev.lockstep.client;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.client.Gateway.Answer;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.Message;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Several messages in a pop, and in a transaction. A consumer that is held up gives back what it has not begun and pops it again, so the
 * number of pops and the length of lists may vary.
 */
@ArquillianTest
@RunAsClient
class LeasingAheadIT extends ConsumerFixture {
    private final List<Integer> popped = new CopyOnWriteArrayList<>();
    private final List<List<String>> lists = new CopyOnWriteArrayList<>();

    @Deployment(testable = false)
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @ParameterizedTest
    @CsvSource({"leaseTime,true,true", "leaseTime,false,false", "maxDeliveries,true,false", "maxLeased,true,false"})
    void leasesAheadUnlessItMustNot(String option, boolean isOn, boolean expected) throws IOException {
        queue.configure(option, 100);
        push(30, 0);
        try (Gateway gateway = new Gateway(step -> null, this::count)) {
            consumers.add(gateway.client(Duration.ZERO).consume(subscription.leaseAhead(isOn), pool, (message, transaction) -> DONE));
            queue.feedUntil(() -> !expected || Collections.max(popped) > 1, () -> push(30, 0));
            consumers.get(0).close();
        }
        assertEquals(expected, popped.stream().anyMatch(size -> size > 1), popped::toString);
    }

    /** The gateway makes the first pop as large as that of a busy consumer. */
    @ParameterizedTest
    @ValueSource(ints = {0, 3})
    void givesBackWhatItHasNotBegunWhileAnotherMessageOfTheLeaseIsInWork(int partitions) throws IOException {
        push(3, partitions);
        CompletableFuture<Void> mayReturn = new CompletableFuture<>();
        List<Message> begun = new CopyOnWriteArrayList<>();
        try (Gateway gateway = new Gateway(step -> null, this::count,
                path -> path.replaceFirst("batch=.*?&wait", "batch=3&partitions=3&wait"))) {
            consumers.add(gateway.client(Duration.ZERO).consume(subscription, pool, (message, transaction) -> {
                begun.add(message);
                mayReturn.join();
                return DONE;
            }));
            await().until(() -> begun.size() == 1);
            List<ReceivedMessage> rest = new ArrayList<>();
            try {
                await().until(() -> rest.addAll(client.pop(subscription, 3, Duration.ZERO)) && rest.size() == 2);
            } finally {
                mayReturn.complete(null);
                consumers.get(0).close();
            }
            assertEquals(Set.of(3), Set.copyOf(popped));
            assertEquals(List.of(1, 1), rest.stream().map(ReceivedMessage::attempt).toList());
        }
        assertEquals(2, queue.depth("g"));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aListThatFailsIsRepeatedOneByOneAndCostsTheOthersNoAttempt(int partitions) {
        queue.configure("retryLimit", 0);
        push(4, partitions);
        Set<Integer> attempts = ConcurrentHashMap.newKeySet();
        consumeLists(Transactor.of(pool), (messages, transaction) -> {
            attempts.add(transaction.attempt());
            return messages.stream().anyMatch(message -> message.payload().equals("2")) ? HandlerResult.retry(Duration.ZERO) : DONE;
        });
        awaitRows("0", "1", "3");
        assertRepeatedOneByOne(list -> list.contains("2"));
        assertEquals(Set.of(1), attempts);
        assertDead("another attempt");
    }

    @ParameterizedTest
    @CsvSource({"0,true", "1,true", "1,false"})
    void theCommitOfAListWithoutAnAnswerIsNeitherLostNorRepeated(int partitions, boolean arrives) {
        queue.configure("retryLimit", 0);
        push(4, partitions);
        subscription = new Subscription(queue.name(), "a \"b\", \\c.{d}", true, 1, 60);
        AtomicBoolean isLost = new AtomicBoolean();
        consumeLists(work -> {
            Transactor.of(pool).transact(connection -> {
                work.run(connection);
                loseOnce(!arrives, isLost);
            });
            loseOnce(arrives, isLost);
        }, (messages, transaction) -> DONE);
        await().until(() -> isLost.get() && rows().size() >= 4);
        consumers.get(0).close();
        assertEquals(List.of("0", "1", "2", "3"), rows());
        if (arrives) {
            assertEquals(List.of("0", "1", "2", "3"), handled());
        } else {
            assertRepeatedOneByOne(list -> list.size() > 1);
        }
    }

    /** The first such list was followed by each of its messages alone, and no other message came twice. */
    private void assertRepeatedOneByOne(Predicate<List<String>> fails) {
        List<String> failed = lists.stream().filter(fails).findFirst().orElseThrow();
        assertTrue(failed.size() > 1, lists::toString);
        assertEquals(failed.stream().map(List::of).toList(), lists.stream().skip(lists.indexOf(failed) + 1L).limit(failed.size()).toList());
        assertEquals(Stream.concat(Stream.of("0", "1", "2", "3"), failed.stream()).sorted().toList(), handled());
    }

    private List<String> handled() {
        return lists.stream().flatMap(List::stream).sorted().toList();
    }

    private void loseOnce(boolean here, AtomicBoolean isLost) throws SQLException {
        if (here && lists.stream().anyMatch(list -> list.size() > 1) && !isLost.getAndSet(true)) {
            throw new SQLException("An I/O error occurred while sending to the backend.", "08006");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void noCommitFollowsOneThatWasRefused(boolean takesLists) {
        queue.configure("retryLimit", 0);
        push(20, 1);
        TransactionalListHandler careless = (messages, transaction) -> {
            for (Message message : messages) {
                for (String sql : List.of("insert into " + table + " values ('early')", "commit")) {
                    try {
                        execute(transaction, message.as(Integer.class) < 10 ? "select 1" : sql);
                    } catch (SQLException e) {
                        // swallowed
                    }
                }
            }
            return DONE;
        };
        subscription = subscription.messagesPerTransaction(16);
        consumers.add(takesLists ? client.consumeLists(subscription, pool, careless)
            : client.consume(subscription, pool, (message, transaction) -> careless.onMessages(List.of(message), transaction)));
        awaitRows();
        assertEquals(10, queue.deadLetters().size());
    }

    @Test
    void aFailureMeansItsOwnMessageAmongThoseWithOneTransactionId() {
        queue.configure("ordered", false, "dedupWindowSeconds", 0, "retryLimit", 0);
        IntStream.range(0, 4).forEach(i -> queue.push(i, "transactionId", "same"));
        subscription = subscription.concurrency(4);
        consume((message, transaction) -> message.payload().equals("2") ? HandlerResult.deadLetter("two") : DONE);
        awaitRows("0", "1", "3");
        assertEquals(List.of("2"), client.deadLetters(queue.name(), 9, 0).stream().map(dead -> dead.payload().text()).toList());
        assertEquals(4, calls.get());
    }

    @Test
    void theServerSpreadsAPopAndReleasesOneOfItsPartitions() {
        push(9, 3);
        Broker broker = Broker.ofTestServer();
        JsonNode pop = broker.http().get("/api/v1/pop/queue/" + queue.name() + "?consumerGroup=g&subscriptionMode=all&batch=9&partitions=3"
            + "&perPartition=2").json();
        assertEquals(6, pop.get("messages").size());
        assertEquals("{\"ordered\":true,\"allowed\":true,\"backlog\":3,\"sharedAcks\":true,\"retries\":{\"limit\":1,\"backoff\":null}}",
            pop.get("prefetch").toString());
        for (Map.Entry<String, Integer> partition : Map.of("0", 400, pop.at("/messages/5/partitionId").asText(), 204).entrySet()) {
            assertEquals(partition.getValue(), broker.http().post("/api/v1/pull/release", Map.of("consumerGroup", "g", "leaseId",
                pop.get("leaseId"), "partitionId", partition.getKey(), "offsets", List.of(0))).status());
        }
        assertEquals(List.of(pop.at("/messages/5/partition").asText()),
            client.pop(subscription, 9, Duration.ofSeconds(30)).stream().map(one -> one.message().partition()).distinct().toList());
    }

    /** @param partitions 0 for a work queue */
    private void push(int messages, int partitions) {
        queue.configure("ordered", partitions > 0);
        Step all = new Step();
        IntStream.range(0, messages)
            .forEach(i -> all.push(Push.to(queue.name(), i).partition(partitions == 0 ? null : "p" + i % partitions)));
        client.apply(all);
    }

    private Answer count(Answer answer) {
        int messages = ResponseJson.read(answer.body()).path("messages").size();
        if (messages > 0) {
            popped.add(messages);
        }
        return answer;
    }

    private void consumeLists(Transactor transactions, TransactionalListHandler handler) {
        consumers.add(client.consumeLists(subscription.messagesPerTransaction(4), transactions, (messages, transaction) -> {
            lists.add(messages.stream().map(Message::payload).toList());
            for (Message message : messages) {
                execute(transaction, "insert into " + table + " values ('" + message.payload() + "')");
            }
            return handler.onMessages(messages, transaction);
        }));
    }
}
