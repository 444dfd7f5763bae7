package dev.lockstep.platform.database;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.testing.Broker;
import dev.lockstep.testing.TestDatabase;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** While the statistics say that there is no queue, no list may read all queues for each partition, or all messages. */
interface ListsOfManyQueues {
    Broker broker();

    TestDatabase database();

    /** Makes PostgreSQL add up what the server has read. */
    void flushCounts();

    @Test
    @Order(4)
    default void listsReadEachQueueAFewTimes() {
        int messages = 30_000;
        createQueues(1000, messages);
        long partitions = database().number("select count(*) from lockstep.partition_key");
        List<String> routes = new ArrayList<>(List.of("analytics/partition-liveness", "analytics/queue-ops", "analytics/retention",
            "analytics/worker-metrics", "analytics/workload", "resources/overview", "resources/partitions", "status", "status/queues",
            "resources/partitions?queue=listed1", "resources/queues/listed1", "search?q=listed-7", "steps",
            "messages/search?queue=listed1&text=1"));
        for (String status : List.of("", "pending", "processing", "completed", "dead_letter")) {
            routes.addAll(List.of("messages?status=" + status, "messages?queue=listed1&status=" + status));
        }

        List<String> costly = new ArrayList<>();
        flushCounts();
        List<Long> before = queueAndMessageRows();
        for (String route : routes) {
            assertEquals(200, broker().http().get("/api/v1/" + route).status(), route);
            flushCounts();
            List<Long> after = queueAndMessageRows();
            long ofQueues = after.get(0) - before.get(0);
            long ofMessages = after.get(1) - before.get(1);
            if (ofQueues > 100 * partitions || ofMessages >= messages) {
                costly.add("%s read %d rows of queues and %d messages".formatted(route, ofQueues, ofMessages));
            }
            before = after;
        }
        database().execute("truncate lockstep.message");
        assertEquals(List.of(), costly);
    }

    /** Each has a partition and a group. The first has all messages, half of them completed. */
    private void createQueues(int queues, int messages) {
        database().execute("""
            set enable_nestloop = off;
            truncate lockstep.message;
            insert into lockstep.queue (tenant, name, namespace, task)
            select '00000000-0000-0000-0000-000000000001', 'listed' || i, '', '' from generate_series(1, %1$d) i;
            insert into lockstep.partition (queue_id, name, next_offset, last_created_at)
            select id, 'listed', case name when 'listed1' then %2$d else 0 end, now() from lockstep.queue where name like 'listed%%';
            insert into lockstep.consumer_group (queue_id, name, mode, start_at)
            select queue_id, 'g', 'all', now() from lockstep.partition where name = 'listed';
            insert into lockstep.cursor (partition_id, consumer_group, committed)
            select id, 'g', next_offset / 2 - 1 from lockstep.partition where name = 'listed';
            insert into lockstep.message (partition_id, message_offset, message_id, transaction_id, created_at, payload)
            select id, n, gen_random_uuid(), 'listed-' || n, now(), '1'
            from lockstep.partition, generate_series(0, next_offset - 1) n where name = 'listed';
            analyze lockstep.message""".formatted(queues, messages));
    }

    private List<Long> queueAndMessageRows() {
        return database().texts("select sum(" + WhatLiesAround.ROWS + ") from pg_stat_user_tables t "
            + "where relname in ('queue', 'partition', 'cursor', 'consumer_group', 'message') "
            + "group by relname = 'message' order by relname = 'message'").stream().map(Long::valueOf).toList();
    }
}
