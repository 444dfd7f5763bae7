package dev.lockstep.observe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.testing.TestQueue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Groups that retention waits for. All cases share one wait for the figures. */
@ArquillianTest
@RunAsClient
class NoticesIT {
    private static final ConditionFactory SOON = Awaitility.await().atMost(Duration.ofMinutes(2)).pollInterval(Duration.ofMillis(200));

    private final Broker broker = Broker.ofTestServer();
    private final Http http = broker.http();
    private final List<TestQueue> queues = new ArrayList<>();

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @AfterEach
    void deleteTheQueues() {
        queues.forEach(queue -> http.delete("/api/v1/resources/queues/" + queue.name()));
    }

    private TestQueue retaining(Object... options) {
        TestQueue queue = new TestQueue("retentionEnabled", true, "completedRetentionSeconds", 600);
        assertEquals(200, queue.configure(options));
        queues.add(queue);
        return queue;
    }

    /** The default group is registered by an empty pop, and {@code g} has settled a message that is an hour old. */
    private TestQueue triedOut(Object... options) {
        TestQueue queue = retaining(options);
        broker.pop(queue.name(), "batch=1");
        queue.push(1);
        queue.age(Duration.ofHours(1));
        queue.drain("g");
        return queue;
    }

    /** {@code g} has settled two messages that are an hour old, and the other group has just popped the first. */
    private TestQueue halfRead(boolean ordered, String group, boolean acks) {
        TestQueue queue = retaining("ordered", ordered);
        queue.pushAll(List.of(1, 2));
        queue.one("consumerGroup", group, "autoAck", acks);
        queue.drain("g");
        execute("update lockstep.message set created_at = created_at - interval '1 hour' where partition_id in (%s)", queue);
        return queue;
    }

    private TestQueue anHourLater(TestQueue queue) {
        queue.age(Duration.ofHours(1));
        execute("update lockstep.cursor set last_consumed_at = last_consumed_at - interval '1 hour' where partition_id in (%s)", queue);
        execute("update lockstep.consumer_group set registered_at = registered_at - interval '1 hour' where queue_id in"
            + " (select queue_id from lockstep.partition where id in (%s))", queue);
        return queue;
    }

    private static void execute(String sql, TestQueue queue) {
        String partitions = "select p.id from lockstep.partition p join lockstep.queue q on q.id = p.queue_id where q.name = ?";
        TestDatabase.ofTestServer().execute(sql.formatted(partitions), queue.name());
    }

    private List<JsonNode> notices(TestQueue queue) {
        return http.get("/api/v1/attention?queue=" + queue.name()).json().findParents("kind").stream()
            .filter(item -> item.get("kind").asText().equals("blocks_retention")).toList();
    }

    private List<String> named(TestQueue... some) {
        return Stream.of(some).map(queue -> notices(queue).stream().map(item -> item.get("consumerGroup").asText()).toList().toString())
            .toList();
    }

    @Test
    void namesOnlyAGroupThatHasStoppedAndKeepsWhatRetentionWouldDelete() {
        TestQueue young = triedOut("completedRetentionSeconds", 7200);
        TestQueue withoutRetention = triedOut("retentionEnabled", false);
        TestQueue slow = halfRead(true, "slow", true);
        TestQueue working = halfRead(false, "working", false);
        TestQueue onlyReader = retaining();
        onlyReader.pushAll(List.of(1, 2));
        onlyReader.one("autoAck", true);
        anHourLater(onlyReader);
        TestQueue gone = anHourLater(halfRead(true, "a/b c", true));
        TestQueue crashed = anHourLater(halfRead(false, "crashed", false));
        TestQueue topic = retaining("keepWithoutReaders", false);
        broker.pop(topic.name(), "consumerGroup=g&subscriptionMode=all");
        topic.push(1);
        anHourLater(topic);
        TestQueue tried = triedOut();

        SOON.untilAsserted(() -> assertEquals(List.of("[__QUEUE_MODE__]", "[a/b c]", "[crashed]", "[g]"),
            named(tried, gone, crashed, topic)));
        assertEquals(List.of("[]", "[]", "[]", "[]", "[]"), named(young, withoutRetention, slow, working, onlyReader));
        assertEquals("notice", notices(tried).get(0).get("severity").asText());
        tried.awaitStored(0);

        for (TestQueue queue : List.of(tried, gone)) {
            String message = notices(queue).get(0).get("message").asText();
            assertTrue(message.contains("DELETE /"), message);
            assertEquals(200, http.delete(message.replaceFirst(".*DELETE (\\S+).*", "$1")).status());
            queue.awaitStored();
        }
        SOON.untilAsserted(() -> assertEquals(List.of("[]", "[]"), named(tried, gone)));
    }
}
