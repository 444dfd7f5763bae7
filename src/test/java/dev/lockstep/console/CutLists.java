package dev.lockstep.console;

import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.lockstep.testing.Broker;
import dev.lockstep.testing.TestDatabase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A page says so if a list is not complete, and only then. */
interface CutLists {
    Browser browser();

    private void assertWhole(String page, String shown, String warning) {
        browser().open(page);
        browser().awaitText("main", shown);
        assertFalse(browser().run("return document.querySelector('main').textContent").toString().contains(warning), page);
    }

    private void assertCut(String page, String warning, String picture) {
        browser().open(page);
        browser().awaitText("main", warning);
        browser().picture(picture);
    }

    @Test
    @Tag("release")
    default void saysThatAPartitionAndItsMessageHaveMoreGroups() {
        Broker broker = Broker.ofTestServer();
        String queue = Broker.unique("read-by-many");
        broker.push(queue, "p", "m", 1);
        String id = Broker.messages(broker.pop(queue, "consumerGroup=g&subscriptionMode=all")).getFirst().get("partitionId").asText();
        String addGroups = """
            insert into lockstep.cursor (partition_id, consumer_group, committed)
            select ?::bigint, 'many' || n, -1 from generate_series(?::int, ?::int) n""";
        browser().wide("light");
        try {
            TestDatabase.ofTestServer().execute(addGroups, id, 2, 1000);
            assertWhole("#/partitions/" + id, "many999", "largest backlogs");
            assertWhole("#/messages/" + id + "/m", "many999", "only the first");

            TestDatabase.ofTestServer().execute(addGroups, id, 1001, 1001);
            assertCut("#/partitions/" + id, "Only the 1,000 groups with the largest backlogs are shown.", "cut-partition");
            assertCut("#/messages/" + id + "/m", "only the first 1,000 groups", "cut-message");
        } finally {
            browser().leave();
            broker.http().delete("/api/v1/resources/queues/" + queue);
        }
    }

    @Test
    @Tag("release")
    default void saysThatANodeHasMoreWaitingPops() {
        Broker broker = Broker.ofTestServer();
        String queue = Broker.unique("awaited-by-many");
        broker.push(queue, "p", "m", 1);
        String report = """
            insert into lockstep.worker_node (node, handlers, waiting_pops, reported_at)
            select 'busy-node', '[]', json_agg(json_build_object('tenant', tenant, 'queue', name, 'partition', 'p' || n, 'namespace', '',
                'task', '', 'group', 'g', 'pops', 1)), clock_timestamp() + interval '5 minutes'
            from lockstep.queue, generate_series(1, ?::int) n where name = ?
            on conflict (node) do update set waiting_pops = excluded.waiting_pops""";
        String warning = "a node has more waiting pops than it reports";
        browser().wide("light");
        try {
            TestDatabase.ofTestServer().execute(report, 1000, queue);
            assertWhole("#/workers", "p1000", warning);

            TestDatabase.ofTestServer().execute(report, 1001, queue);
            assertCut("#/queues/" + queue, warning, "cut-consumers");
            assertCut("#/workers", warning, "cut-workers");
        } finally {
            browser().leave();
            TestDatabase.ofTestServer().execute("delete from lockstep.worker_node where node = 'busy-node'");
            broker.http().delete("/api/v1/resources/queues/" + queue);
        }
    }
}
