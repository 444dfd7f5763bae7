package dev.lockstep.retention;

import static dev.lockstep.testing.TestQueue.payloads;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.testing.TestQueue;
import java.time.Duration;
import java.util.List;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

/** Retention deletes the settled jobs of a work queue behind one that waits, and everything else copes with the gaps. */
@ArquillianTest
@RunAsClient
class SettledJobsIT {
    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    /** Leaves the offsets 0, 3 and 6, of which 0 and 3 wait for a retry and 6 is new. */
    private static TestQueue withGaps() {
        TestQueue queue = new TestQueue("ordered", false, "retentionEnabled", true, "completedRetentionSeconds", 60,
            "dedupWindowSeconds", 86_400);
        for (String job : List.of("waits", "a", "b", "retried", "c", "d")) {
            queue.push(job, "transactionId", job);
            queue.ack(queue.one(), job.length() == 1 ? "completed" : "failed", "delayMs", job.equals("waits") ? 86_400_000 : 7_200_000);
        }
        queue.push("new");
        queue.age(Duration.ofHours(1));
        queue.awaitStored(0, 3, 6);
        return queue;
    }

    @Test
    void eachJobIsDeletedWhenItIsSettled() {
        TestQueue queue = withGaps();
        assertEquals(3, queue.total());
        assertEquals(3, queue.depth("g"));
        assertEquals("duplicate", queue.push("again", "transactionId", "b").get("status").asText());

        queue.age(Duration.ofHours(2));
        assertEquals(List.of("retried", "new"), queue.drain("g"));
        queue.awaitStored(0);
        assertEquals(1, queue.total());
        queue.age(Duration.ofDays(1));
        assertEquals(List.of("waits"), queue.drain("g"));
        queue.awaitStored();
        assertEquals(0, queue.total());
    }

    @Test
    void whoeverReadsFromTheStartGetsWhatIsLeft() {
        TestQueue queue = withGaps();
        queue.configure("retentionEnabled", false);
        List<String> left = List.of("waits", "retried", "new");
        queue.seekToStart("g");
        assertEquals(3, queue.depth("g"));
        assertEquals(left, queue.drain("g"));
        assertEquals(left, queue.drain("second"));

        assertEquals(200, queue.configure("ordered", true));
        assertEquals(left, queue.drain("in-order"));
        queue.ack(queue.one("consumerGroup", "filtered", "where", "data != 'retried'"), "completed");
        assertEquals(List.of("new"), queue.drain("filtered"));
        assertEquals(List.of("new"), payloads(queue.pop("consumerGroup", "newest", "conflation", true)));

        String created = TestDatabase.ofTestServer().text("""
            select to_json(m.created_at) #>> '{}' from lockstep.message m join lockstep.partition p on p.id = m.partition_id
            join lockstep.queue q on q.id = p.queue_id where q.name = ? and m.message_offset = 0""", queue.name());
        assertEquals(List.of("waits"), payloads(queue.pop("consumerGroup", "since", "subscriptionMode", "timestamp",
            "subscriptionFrom", created)));
        assertEquals(List.of(), queue.deadLetters());
    }
}
