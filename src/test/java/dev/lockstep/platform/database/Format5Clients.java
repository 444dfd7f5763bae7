package dev.lockstep.platform.database;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.SqlSession;
import dev.lockstep.testing.TestDatabase;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;

/** What clients find of the calls of {@code data-formats/write-format-5.sh}, once timers fire again. */
record Format5Clients(Broker broker, TestDatabase database) {
    void goOn() {
        rightsStillHold();
        bundlesStillWait();
        bundlesEndWithTheirLastMembers();
        assertEquals("t", database.text("select lockstep.cancel_timer('outcomes', 'unpaid')"));
    }

    private void rightsStillHold() {
        // a dump has no privileges
        database.execute("grant usage on schema lockstep to R; grant execute on function lockstep.push to R"
            .replace("R", ReleasedData.IMPORTER));
        try (SqlSession sql = SqlSession.open(database).run("set session authorization " + ReleasedData.IMPORTER)) {
            assertEquals(SqlSession.OK, sql.attempt("select lockstep.push('pages', '1')"));
            assertEquals("42501", sql.attempt("select lockstep.push('rows', '1')"));
        }
    }

    private void bundlesStillWait() {
        awaitOutcomes("at-once ", "discarded purged");
        assertEquals("2 open, 1 settled, 0 dead", progress(broker, "import?queue=rows"));
        assertEquals("0 open, 0 settled, 1 dead", progress(broker, "repair?queue=rows"));
        assertEquals("1 open, 0 settled, 0 dead", progress(broker, "overnight?queue=rows"));
        assertEquals("1 open, 0 settled, 0 dead", progress(broker, "book?queue=pages&consumerGroup=printer"));
    }

    private void bundlesEndWithTheirLastMembers() {
        database.execute("select lockstep.ack(receipt) from public.receipt where name = 'rows-1'");
        assertEquals(200, broker.http().post("/api/v1/dlq/replay", Map.of("queue", "rows")).status());
        assertEquals(2, Broker.messages(broker.pop("rows", "batch=10&autoAck=true")).size());
        assertEquals(1, Broker.messages(broker.pop("pages", "consumerGroup=printer&subscriptionMode=all&autoAck=true")).size());

        awaitOutcomes("at-once ", "book done", "discarded purged", "import done", "repair done");
        JsonNode book = broker.drain("outcomes").stream().filter(one -> one.get("transactionId").asText().equals("book")).findFirst()
            .orElseThrow();
        assertEquals(List.of("caf\u00e9", "sql", ReleasedData.IMPORTER),
            List.of(book.at("/data/of").asText(), book.at("/headers/from").asText(), book.get("producerSub").asText()));
    }

    private void awaitOutcomes(String... expected) {
        Awaitility.await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> assertEquals(List.of(expected), broker.drain("outcomes")
            .stream().map(one -> one.get("transactionId").asText() + " " + one.at("/headers/lockstep-outcome").asText()).sorted()
            .toList()));
    }

    static String progress(Broker broker, String query) {
        JsonNode members = broker.http().get("/api/v1/bundles/" + query).json();
        return members.get("open") + " open, " + members.get("settled") + " settled, " + members.get("dead") + " dead";
    }
}
