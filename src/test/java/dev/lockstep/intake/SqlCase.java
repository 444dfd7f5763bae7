package dev.lockstep.intake;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Leases;
import dev.lockstep.testing.Quiet;
import dev.lockstep.testing.SqlSession;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.testing.TestQueue;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;

/** A test with an application's connection to the database of the shared server. */
abstract class SqlCase {
    final Broker broker = Broker.ofTestServer();
    final TestDatabase database = TestDatabase.ofTestServer();
    final SqlSession sql = SqlSession.open();

    @AfterEach
    void close() {
        sql.close();
    }

    TestQueue moved(TestQueue queue) {
        Quiet.await(queue.name());
        return queue;
    }

    /**
     * Acks a message in the open transaction, and waits until its lease has ended. Nobody can shorten the lease once the ack has locked it,
     * so that happens before. If it ends too early for the ack, the next one is longer.
     *
     * @param ack has the receipt as its parameter
     */
    void ackAndOutlastLease(String ack, JsonNode message) {
        String state = "LK002";
        String end = "";
        for (int millis = 250; state.equals("LK002") && millis < 30_000; millis *= 2) {
            end = Leases.endIn(message.get("queue").asText(), Duration.ofMillis(millis));
            state = sql.attempt(ack, message.get("receipt").asText());
        }
        assertEquals(SqlSession.OK, state);
        database.text("select pg_sleep_until(?::timestamptz + interval '1 millisecond')", end);
    }
}
