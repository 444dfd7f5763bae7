package dev.lockstep.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.testing.Broker;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.TestDatabase;
import java.util.List;
import java.util.Map;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** In regular mode a lease is renewed while the handler runs. Without the lease nothing is settled. */
@ArquillianTest
@RunAsClient
class RegularModeIT {
    private final Broker broker = Broker.ofTestServer();
    private final TestDatabase database = TestDatabase.ofTestServer();
    private ScriptedMessages messages;

    @Deployment
    static WebArchive war() {
        return LockstepArchive.withHandlers();
    }

    @BeforeEach
    void set() {
        messages = ScriptedMessages.of(broker, database, "regular");
    }

    @AfterEach
    void restoreTheLease() {
        setLeaseTime(60);
    }

    private void setLeaseTime(int seconds) {
        assertEquals(200, broker.http().post("/api/v1/configure", Map.of("queue", "regular", "leaseTime", seconds)).status());
    }

    private void assertEvents(int offset, String... events) {
        ScriptedMessages.await().untilAsserted(() -> assertEquals(List.of(events), messages.events(offset)));
    }

    @Test
    void settlesAsEachResultSays() {
        messages.push("completed").push("archived").push("dead:no use").push("hopeless:x").push("retry:300", "completed")
            .awaitSettled(5);
        assertEvents(0, "succeeded1");
        assertEvents(1, "succeeded1");
        assertEvents(2, "dead_lettered1");
        assertEvents(3, "failed1", "dead_lettered1");
        assertEvents(4, "retried1", "succeeded2");
        assertEquals(List.of("1 workers"), messages.archived());
        assertEquals(2, messages.deadLetters().size());
        assertEquals("free 0", messages.cursor());
    }

    @Test
    void abandonCountsNoAttemptAndDelaysTheNext() {
        long start = System.nanoTime();
        messages.push("abandon:not now");
        ScriptedMessages.await().until(() -> messages.events(0).size() >= 4);
        assertTrue(System.nanoTime() - start >= 600_000_000L);
        assertEquals(List.of("abandoned1"), messages.events(0).stream().distinct().toList());
        messages.discard();
    }

    @Test
    void renewsTheLeaseOfASlowHandler() {
        setLeaseTime(6);
        messages.push("park:7000|completed").awaitSettled(1);
        assertEvents(0, "succeeded1");
    }

    @Test
    void tellsAHandlerThatItsLeaseIsLostAndSettlesNothing() {
        setLeaseTime(6);
        messages.push("park:25000|completed", "completed");
        ScriptedMessages.await().until(() -> leases() == 1);
        changeCursor("lease_id = gen_random_uuid(), lease_until = clock_timestamp() + interval '1 hour'");
        assertEvents(0, "abandoned1");
        changeCursor("lease_until = clock_timestamp()");
        assertEvents(0, "abandoned1", "succeeded2");
        messages.awaitSettled(1);
    }

    @Test
    void storesTheHandlersPushesWithTheSettlement() {
        String out = Broker.unique("out");
        messages.push("push:" + out + "|throw:x", "push:" + out + "|completed").awaitSettled(1);
        assertEquals(1, broker.drain(out).size());
    }

    @Test
    void refusesSqlAndKeysOutsideATransaction() {
        messages.push("insert|completed", "key:k|completed", "completed").awaitSettled(1);
        assertEvents(0, "failed1", "retried1", "failed2", "retried2", "succeeded3");
    }

    @Test
    void deliversTheRestOfALeaseAgainInOrderAfterAFailure() {
        for (int i = 0; i < 9; i++) {
            messages.push(i % 3 == 1 ? "own|throw:x" : "own|completed", "own|completed");
        }
        messages.awaitSettled(9);
        assertEquals(12, database.number("select count(*) from handled where place like ?", "regular/" + messages.partition() + "/%"));
        assertEquals(0, database.number("select count(*) from (select split_part(place, '/', 3)::int as at,"
            + " lag(split_part(place, '/', 3)::int) over (order by id) as before from handled where place like ?) s where at < before",
            "regular/" + messages.partition() + "/%"));
    }

    private void changeCursor(String change) {
        database.execute("update lockstep.cursor set " + change
            + " where partition_id = (select id from lockstep.partition where name = ?)", messages.partition());
    }

    private long leases() {
        return database.number("select count(*) from lockstep.cursor c join lockstep.partition p on p.id = c.partition_id where p.name = ?"
            + " and c.lease_until > clock_timestamp()", messages.partition());
    }
}
