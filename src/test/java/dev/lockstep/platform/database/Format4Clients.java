package dev.lockstep.platform.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.TestDatabase;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;

/** What clients find of the calls of {@code data-formats/write-format-4.sh}, once maintenance has ended. */
record Format4Clients(Broker broker, TestDatabase database) {
    void goOn() {
        Awaitility.await().atMost(Duration.ofSeconds(60)).until(() ->
            database.number("select (select count(*) from lockstep.intake) + (select count(*) from lockstep.buffered_message)") == 0);
        pushesArriveOnceWithTheirOptions();
        theDetourArrives();
        acksHoldAndReceiptsStillWork();
    }

    private void pushesArriveOnceWithTheirOptions() {
        List<JsonNode> invoices = pop("invoices/partition/sql", 10);
        assertEquals(List.of("sql-1", "caf\u00e9"), invoices.stream().map(message -> message.at("/data/of").asText()).toList());
        assertEquals("postgres", invoices.get(0).get("producerSub").asText());
        assertEquals("sql", invoices.get(1).at("/headers/from").asText());
        assertTrue(invoices.get(1).toString().contains("0af7651916cd43dd8448eb211c80319c"), invoices.toString());
        assertEquals(1, database.number("""
            select count(*) from lockstep.message where transaction_id = 'sql-2' and expires_at > now() + interval '23 hours'"""));

        assertEquals(List.of("urgent", "plain"), pop("tasks", 10).stream().map(job -> job.get("transactionId").asText()).toList());
        assertEquals(1, database.number("""
            select count(*) from lockstep.delayed_message where transaction_id = 'tomorrow' and due_at > now() + interval '23 hours'"""));
    }

    private void theDetourArrives() {
        List<JsonNode> jobs = pop("crowded", 10);
        assertEquals(List.of("first", "second", "detour"), jobs.stream().map(job -> job.at("/data/of").asText()).toList());
        assertEquals("detour", jobs.get(2).at("/headers/from").asText());
    }

    private void acksHoldAndReceiptsStillWork() {
        for (String name : List.of("invoices-2", "invoices-3", "tasks-2")) {
            database.execute("select lockstep.ack(receipt) from public.receipt where name = ?", name);
        }
        broker.push("invoices", "Default", "invoice-4", 4);
        assertEquals("invoice-4", pop("invoices/partition/Default", 1).get(0).get("transactionId").asText());
        assertEquals(0, database.number("""
            select count(*) from lockstep.open_message join lockstep.message using (partition_id, message_offset)
            where transaction_id like 'task-_'"""));
    }

    private List<JsonNode> pop(String path, int batch) {
        return Broker.messages(broker.pop(path, "batch=" + batch));
    }
}
