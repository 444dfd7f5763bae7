package dev.lockstep.platform.contention;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.testing.Broker;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.StepRequest;
import dev.lockstep.testing.TestDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A job that meets held rows goes on with the work of other queues. */
@ArquillianTest
@RunAsClient
class HeldRowsAndJobsIT {
    private static final String PARTITION =
        "select from lockstep.partition p join lockstep.queue q on q.id = p.queue_id where q.name = '%s' for no key update of p";
    /** Shorter than a wait for a lock. */
    private static final String POP = "wait=true&timeout=20000";

    private final Broker broker = Broker.ofTestServer();
    private final TestDatabase database = TestDatabase.ofTestServer();
    private final String held = Broker.unique("held");
    private final String other = Broker.unique("other");

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @ParameterizedTest
    @ValueSource(strings = {"select from lockstep.timer where queue_name = '%s' for update", PARTITION})
    void timersFireBehindMoreBlockedOnesThanASearchReturns(String lock) throws SQLException {
        broker.push(held, "p", "first", 0);
        broker.pop(held, "autoAck=true&" + POP);
        try (Connection holder = database.open(); Statement statement = holder.createStatement()) {
            broker.http().post("/api/v1/system/kv-timers", Map.of("timersFire", false));
            try {
                database.execute("""
                    insert into lockstep.timer (tenant, queue_name, timer_key, partition_name, deliver_at, due_at, transaction_id,
                                                message_id, payload, created_at, updated_at)
                    select q.tenant, q.name, n, 'p', now(), now(), n, gen_random_uuid(), '1', now(), now()
                    from lockstep.queue q, generate_series(0, 50000) n where q.name = ?""", held);
                holder.setAutoCommit(false);
                statement.execute(lock.formatted(held));
            } finally {
                broker.http().post("/api/v1/system/kv-timers", Map.of("timersFire", true));
            }
            try {
                broker.commit(new StepRequest().timer(other, "k", 0));

                assertEquals(200, broker.pop(other, POP).status());
            } finally {
                statement.execute("delete from lockstep.timer where queue_name = '" + held + "' and timer_key <> '0'");
                holder.commit();
            }
        }
        assertEquals("0", Broker.messages(broker.pop(held, POP)).get(0).get("transactionId").asText());
    }

    @Test
    void bufferedMessagesAreStoredBesideAHeldPartition() throws SQLException {
        broker.push(held, "p", "first", 0);
        broker.pop(held, "autoAck=true&" + POP);
        try (Connection holder = database.open(); Statement statement = holder.createStatement()) {
            broker.http().post("/api/v1/system/maintenance", Map.of("enabled", true));
            try {
                broker.push(held, "p", "buffered", 1);
                broker.push(other, "p", "buffered", 1);
                holder.setAutoCommit(false);
                statement.execute(PARTITION.formatted(held));
            } finally {
                broker.http().post("/api/v1/system/maintenance", Map.of("enabled", false));
            }

            assertEquals(200, broker.pop(other, POP).status());
        }
        assertEquals(200, broker.pop(held, POP).status());
    }
}
