package dev.lockstep.browse;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.append.DelayedMessageService;
import dev.lockstep.browse.DelayedBrowseRepository.After;
import dev.lockstep.browse.UnsettledRepository.Kind;
import dev.lockstep.browse.UnsettledRepository.Start;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.queue.Queue;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.LockstepArchive;
import jakarta.annotation.Resource;
import jakarta.inject.Inject;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import javax.sql.DataSource;
import org.awaitility.Awaitility;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Counts and lists by state read few rows of a large queue. The test runs in the server, to count what its own transaction reads. */
@ArquillianTest
class StateRowsReadIT {
    private static final int MESSAGES = 20_000;
    private static final int FEW = 2000;

    private final Broker broker = Broker.ofTestServer();
    private final String name = Broker.unique("large");

    @Inject
    private QueueBrowseRepository queues;

    @Inject
    private StateCountRepository counts;

    @Inject
    private UnsettledRepository unsettled;

    @Inject
    private DelayedBrowseRepository delayed;

    @Inject
    private DelayedMessageService service;

    @Inject
    private Transactions transactions;

    @Resource(lookup = "java:comp/env/jdbc/lockstep")
    private DataSource database;

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @AfterEach
    void deleteTheQueue() {
        broker.http().delete("/api/v1/resources/queues/" + name);
    }

    private long number(String sql) {
        try (Connection connection = database.getConnection(); Statement statement = connection.createStatement();
             ResultSet row = statement.executeQuery(sql)) {
            row.next();
            return row.getLong(1);
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }

    private <T> T readingFew(Function<Queue, T> call) {
        String read = """
            select sum(pg_stat_get_xact_tuples_returned(oid)) from pg_class
            where relnamespace = 'lockstep'::regnamespace and relname ~ '^(delayed_|open_)?message'""";
        return transactions.call(() -> {
            Queue queue = queues.require(Caller.DEFAULT_TENANT, name);
            long before = number(read);
            T result = call.apply(queue);
            long rows = number(read) - before;
            assertTrue(rows > 0 && rows < FEW, () -> rows + " rows");
            return result;
        });
    }

    private void fill(String insert, String partitionChange) {
        transactions.call(() -> number("""
            with p as (update lockstep.partition set %s where queue_id = (select id from lockstep.queue where name = '%s') returning id),
            added as (%s from p, generate_series(1, %d) n returning 1)
            select count(*) from added""".formatted(partitionChange, name, insert, MESSAGES)));
    }

    @Test
    void ofWaitingMessages() {
        broker.http().post("/api/v1/configure", Map.of("queue", name, "options", Map.of("ordered", false)));
        broker.push(List.of(Map.of("queue", name, "payload", 0, "headers", Map.of("n", "0"))));
        fill("""
            insert into lockstep.message (partition_id, message_offset, message_id, transaction_id, created_at, payload, headers)
            select p.id, n, gen_random_uuid(), 'm' || n, now(), '0', '{"n":"' || n % 100 || '"}'""", "next_offset = " + (MESSAGES + 1));
        broker.pop(name, "consumerGroup=all&subscriptionMode=all&batch=5");
        broker.pop(name, "consumerGroup=few&subscriptionMode=all&batch=5&where=headers.n%3D'0'");
        Awaitility.await().atMost(Duration.ofSeconds(60))
            .until(() -> broker.http().get("/api/v1/resources/queues/" + name + "/states").json().get("exact").asBoolean());
        assertEquals(List.of(MESSAGES - 4L, MESSAGES / 100 - 4L),
            readingFew(queue -> counts.count(queue, true)).groups().stream().map(StateCountRepository.GroupStates::waiting).toList());
        for (String group : List.of("all", "few")) {
            assertEquals(25, readingFew(queue -> unsettled.list(queue, group, Kind.WAITING, Start.of(null), 25)).messages().size());
            assertEquals(5, readingFew(queue -> unsettled.list(queue, group, Kind.RUNNING, Start.of(null), 25)).messages().size());
        }
    }

    @Test
    void ofDelayedMessages() {
        List.of("a", "b").forEach(partition -> broker.push(name, partition, null, 0));
        fill("""
            insert into lockstep.delayed_message (partition_id, due_at, message_id, transaction_id, encrypted, payload)
            select p.id, now() + interval '1 day' + n * interval '1 second', gen_random_uuid(), 'm' || n, false, '0'""",
            "has_delayed = true");
        String next = readingFew(queue -> delayed.list(queue, After.of(null), 25)).next();
        UUID id = readingFew(queue -> delayed.list(queue, After.of(next), 25)).messages().get(24).id();
        assertEquals(1, readingFew(queue -> delayed.find(queue, id)).messages().size());
        assertEquals(Boolean.TRUE, readingFew(queue -> service.cancel(Caller.DEFAULT_TENANT, name, id)));
    }
}
