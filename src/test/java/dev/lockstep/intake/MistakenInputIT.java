package dev.lockstep.intake;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.SqlSession;
import dev.lockstep.testing.TestQueue;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An unset field, or a time in the place of a delay, loses no message, over HTTP and in SQL. */
@NullMarked
@ArquillianTest
@RunAsClient
class MistakenInputIT extends SqlCase {
    private static final long A_TIME = 1_799_444_027_000L;
    private static final long FIFTY_YEARS = Duration.ofDays(18_263).toMillis();

    private final TestQueue queue = new TestQueue();

    @Deployment(testable = false)
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @Test
    void pushesWithAnEmptyIdAllArrive() {
        queue.push("first", "transactionId", "");
        queue.push("second", "transactionId", "");
        String item = "{'type':'push','queue':'%1$s','payload':'in a step','transactionId':''}";
        assertTrue(post("transaction", "{'operations':[" + item + "," + item + "]}", queue.name()).json().get("success").asBoolean());

        assertEquals(List.of("first", "second", "in a step", "in a step"), queue.drain("g"));
    }

    /** An older node may move the rows, so they have no id either. */
    @Test
    void pushesInSqlWithAnEmptyIdAllArrive() {
        sql.run("select lockstep.push(?, '12', transaction_id => '')", queue.name())
            .run("select lockstep.push(?, '3', transaction_id => '')", queue.name())
            .run("select lockstep.push(null::text, array[[q, q], ['4', '56'], [null, null], ['', ''], [null, null]]) from concat(?) q",
                queue.name())
            .run("""
                select 1 / (count(transaction_id) = 0)::int from lockstep.intake
                where queue_id = (select id from lockstep.queue where name = ?)""", queue.name())
            .commit();

        assertEquals(List.of("12", "3", "4", "56"), moved(queue).drain("g"));
    }

    @Test
    void aStoredMessageWithAnEmptyIdCanBeAcked() {
        queue.pushAll(List.of("by the route", "by a step"));
        database.execute("""
            update lockstep.message set transaction_id = '' where partition_id =
                (select p.id from lockstep.partition p join lockstep.queue q on q.id = p.queue_id where q.name = ?)""", queue.name());

        JsonNode first = queue.one();
        assertEquals("", first.get("transactionId").asText());
        assertTrue(queue.ack(first, "completed"));
        assertTrue(post("transaction", "{'operations':[{'type':'ack',%s}]}", fields(queue.one())).json().get("success").asBoolean());
        assertEquals(0, queue.depth("g"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"delete", "replay"})
    void unsetIdsChangeNoDeadLetter(String action) {
        deadLetter();

        Http.Response response = post("dlq/" + action, "{'queue':'%s','ids':null}", queue.name());

        assertEquals("400 ids must not be null; leave out what you do not filter by",
            response.status() + " " + response.json().path("error").asText());
        assertEquals(1, queue.deadLetters().size());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"null | {\"order\":7}", "{} | {}", "false | false"})
    void aReplayWithoutAPayloadKeepsItsOwn(String given, String delivered) {
        assertEquals(200, post("dlq/" + deadLetter() + "/replay", "{'payload':%s}", given).status());

        assertEquals(delivered, queue.one().get("data").toString());
    }

    @Test
    void anEmptyErrorHidesNoEarlierOne() {
        queue.push("job");
        queue.ack(queue.one(), "failed", "error", "out of paper");
        queue.ack(queue.one(), "dlq", "error", "");

        assertEquals("out of paper", queue.deadLetters().getFirst().get("errorMessage").asText());
    }

    @Test
    void twoClientsWithoutAnOwnerDoNotShareALock() {
        String acquire = "[{'op':'acquire','name':'%s','ttlSeconds':600,'owner':''}]";

        assertTrue(post("locks", acquire, queue.name()).json().at("/results/0/acquired").asBoolean());
        assertFalse(post("locks", acquire, queue.name()).json().at("/results/0/acquired").asBoolean());
    }

    /** It would wait for 30 seconds. */
    @Test
    void aCheckForMessagesWithAnEmptyTimeoutDoesNotWait() throws Exception {
        Http.Response response = broker.http().sendAsync("GET", "/api/v1/pop/queue/" + queue.name() + "/ready?timeout=", null)
            .get(25, TimeUnit.SECONDS);

        assertFalse(response.json().get("ready").asBoolean());
    }

    @Test
    void aTimeIsNoDelayOfAPush() {
        assertEquals(400, queue.tryPush(1, "delayMs", A_TIME));
        String step = "{'operations':[{'type':'push','queue':'%s','payload':1,'delayMs':%d}]}";
        assertEquals(400, post("transaction", step, queue.name(), A_TIME).status());
        assertEquals("22023", sql.tryPush(queue.name(), "12", null, null, "{\"delayMs\":" + A_TIME + "}"));
        assertEquals(0, delayed());

        queue.push(1, "delayMs", FIFTY_YEARS, "ttlMs", A_TIME);
        assertEquals(SqlSession.OK, sql.tryPush(queue.name(), "12", null, null, "{\"delayMs\":" + FIFTY_YEARS + "}"));
        sql.commit();
        moved(queue);
        assertEquals(2, delayed());
    }

    @Test
    void aRowOfTheIntakeKeepsItsLongDelay() {
        sql.run("""
            insert into lockstep.intake (queue_id, partition_name, payload, options)
            select id, 'Default', '1', jsonb_build_object('delayMs', ?) from lockstep.queue where name = ?""", A_TIME, queue.name())
            .commit();

        assertEquals(List.of(), moved(queue).deadLetters());
        assertEquals(1, delayed());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {"ack | {%s}", "transaction | {'operations':[{'type':'ack',%s}]}"})
    void aTimeAsTheDelayOfAnAckIsWarnedOf(String route, String body) {
        queue.push("job");
        for (long delay : List.of(FIFTY_YEARS, A_TIME)) {
            Http.Response response = post(route, body, fields(queue.one()) + ",'status':'retry','delayMs':" + delay);

            assertEquals(delay == A_TIME, response.text().contains("delayMs is more than 50 years"), response.text());
            assertEquals(List.of(), queue.pop());
            assertTrue(queue.control("retry").json().get("wasDelayed").asBoolean());
        }
    }

    private String deadLetter() {
        post("push", "{'items':[{'queue':'%s','payload':{'order':7}}]}", queue.name());
        queue.ack(queue.one(), "dlq");
        return queue.deadLetters().getFirst().get("id").asText();
    }

    private int delayed() {
        return broker.http().get("/api/v1/resources/queues/" + queue.name() + "/delayed").json().get("messages").size();
    }

    private static String fields(JsonNode message) {
        return "'consumerGroup':'g','transactionId':%s,'partitionId':%s,'leaseId':%s"
            .formatted(message.get("transactionId"), message.get("partitionId"), message.get("leaseId"));
    }

    private Http.Response post(String route, String body, Object... values) {
        return broker.http().post("/api/v1/" + route, body.formatted(values).replace('\'', '"'));
    }
}
