package dev.lockstep.pop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.SqlSession;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.testing.TestQueue;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A waiting pop reaches its timeout while the server is claiming messages for it. A trigger holds the claim up. */
@ArquillianTest
@RunAsClient
class SlowClaimsIT {
    private static final int TIMEOUT_MILLIS = 5000;
    private static final int LONGER_THAN_A_LEASE_IS_AWAITED = 3500;
    private static final String WAIT = "consumerGroup=g&batch=1&wait=true&timeout=";

    private final Broker broker = Broker.ofTestServer();
    private final TestDatabase database = TestDatabase.ofTestServer();
    private final SqlSession holder = SqlSession.open();
    private Map<String, String> headers = Map.of();
    private CompletableFuture<Response> pop;
    /** A pop of an empty queue, which ends after the timeout of {@link #pop}. */
    private CompletableFuture<Response> clock;

    @Deployment(testable = false)
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @AfterEach
    void dropTheTrigger() {
        holder.close();
        database.execute("drop function if exists slow_claim() cascade");
    }

    @Test
    void aPopWithAutoAckGetsWhatWasAckedForIt() throws Exception {
        TestQueue queue = new TestQueue();
        holdClaim(queue, "return null", true, LONGER_THAN_A_LEASE_IS_AWAITED);
        assertEquals(204, await(clock).status());
        assertFalse(pop.isDone(), "the pop was answered before its claim had ended");
        holder.rollback();

        assertEquals(List.of("first"), TestQueue.payloads(Broker.messages(await(pop))));
        assertEquals(List.of("second"), queue.drain("g"));
    }

    @Test
    void aPopGetsWhatWasLeasedForIt() throws Exception {
        TestQueue queue = new TestQueue("ordered", false);
        holdClaim(queue, "return null", false, 0);
        assertEquals(204, await(clock).status());
        holder.rollback();

        assertEquals(List.of("first"), TestQueue.payloads(Broker.messages(await(pop))));
        assertEquals(List.of("second"), queue.drain("g"));
    }

    @Test
    void aPopDoesNotWaitLongForALeaseWhichIsThenReleased() throws Exception {
        TestQueue queue = new TestQueue("ordered", false);
        holdClaim(queue, "return null", false, 0);
        assertEquals(204, await(pop).status());
        holder.rollback();

        List<JsonNode> messages = List.of(queue.one("wait", true), queue.one("wait", true));
        assertEquals(List.of("first", "second"), TestQueue.payloads(messages).stream().sorted().toList());
        assertEquals(List.of(1, 1), messages.stream().map(message -> message.get("deliveryAttempt").asInt()).toList());
    }

    @Test
    @Tag("release")
    void aPopWaitsAsLongAsItsSecondPreferLineSays() throws Exception {
        headers = Map.of("Prefer", "handling=lenient\nwait=60");
        holdClaim(new TestQueue("ordered", false), "return null", false, LONGER_THAN_A_LEASE_IS_AWAITED);
        assertEquals(204, await(clock).status());
        holder.rollback();

        assertEquals(List.of("first"), TestQueue.payloads(Broker.messages(await(pop))));
    }

    @Test
    void aPopIsAnsweredIfItsClaimFails() throws Exception {
        TestQueue queue = new TestQueue();
        holdClaim(queue, "raise exception 'no claim'", true, 0);
        assertEquals(204, await(clock).status());
        holder.rollback();

        assertEquals(204, await(pop).status());
        database.execute("drop function slow_claim() cascade");
        assertEquals(List.of("first", "second"), queue.drain("g"));
    }

    /**
     * Starts the pop and the clock, pushes two messages, and returns when their claim waits for the holder's transaction.
     *
     * @param afterwards the trigger's last statement
     */
    private void holdClaim(TestQueue queue, String afterwards, boolean autoAck, int clockLagMillis) throws SQLException {
        TestQueue empty = new TestQueue();
        queue.push("creates the cursor");
        long partitionId = queue.one("autoAck", true).get("partitionId").asLong();
        database.execute("""
            create function slow_claim() returns trigger language plpgsql set lock_timeout = 0
                as $$ begin perform pg_advisory_xact_lock(6465); %s; end $$;
            create trigger slow_claim after update on lockstep.cursor
                for each row when (new.partition_id = %d and new.committed > old.committed) execute function slow_claim()"""
            .formatted(afterwards, partitionId));
        holder.run("select pg_advisory_xact_lock(6465)");

        String path = "/api/v1/pop/queue/" + queue.name() + "?" + WAIT + TIMEOUT_MILLIS + "&autoAck=" + autoAck;
        pop = broker.http().sendAsync("GET", path, null, headers);
        Awaitility.await("the pop to wait").pollInterval(Duration.ofMillis(10)).until(() -> broker.waitingPops(queue.name()) == 1);
        clock = broker.popAsync(empty.name(), WAIT + (TIMEOUT_MILLIS + clockLagMillis));
        queue.pushAll(List.of("first", "second"));
        database.awaitWaiting(holder.connection(), "");
    }

    private static Response await(CompletableFuture<Response> response) throws Exception {
        return response.get(60, TimeUnit.SECONDS);
    }
}
