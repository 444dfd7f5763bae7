package dev.lockstep.platform.database;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.TestDatabase;
import java.util.List;
import java.util.Map;

/** What clients find of the calls of {@code data-formats/write-format-6.sh}. */
record Format6Clients(Broker broker, TestDatabase database) {
    void goOn() {
        // the end of a lease is text, which loading the dump has not moved
        database.execute("update lockstep.schedule set leases = regexp_replace(leases, '=[0-9]{4}', '=2999')");
        assertEquals(409, broker.http().send("DELETE", "/api/v1/schedules/leased?unlessLeased=true", null, Map.of()).status());
        aReplayedMemberCountsOnce();
        assertEquals("1 open, 0 settled, 0 dead", Format5Clients.progress(broker, "album?queue=photos&consumerGroup=late"));
        anExpiredMessageKeepsItsError();
    }

    private void aReplayedMemberCountsOnce() {
        assertEquals("1 open, 0 settled, 0 dead", Format5Clients.progress(broker, "archive?queue=scans"));
        assertEquals(1, Broker.messages(broker.pop("scans", "batch=10&autoAck=true")).size());
        assertEquals("0 open, 1 settled, 0 dead", Format5Clients.progress(broker, "archive?queue=scans"));
    }

    private void anExpiredMessageKeepsItsError() {
        database.execute("update lockstep.message set expires_at = now() where transaction_id = 'stamp-2'");
        broker.ack(Broker.messages(broker.pop("stamps", "batch=1")).get(0), "completed");
        assertEquals(List.of(), Broker.messages(broker.pop("stamps", "batch=10")));

        JsonNode letters = broker.http().get("/api/v1/dlq?queue=stamps").json();
        assertEquals(List.of("stamp-2"), letters.findValuesAsText("transactionId"));
        assertEquals("The message expired before it was completed. Last error: no printer", letters.findPath("errorMessage").asText());
    }
}
