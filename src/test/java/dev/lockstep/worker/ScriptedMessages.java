package dev.lockstep.worker;

import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Json;
import dev.lockstep.testing.StepRequest;
import dev.lockstep.testing.TestDatabase;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** Pushes messages with scripts to one partition, and reads what the handlers did with them. */
final class ScriptedMessages {
    static final String GROUP = "workers";
    private static final Duration LIMIT = Duration.ofSeconds(90);

    private final Broker broker;
    private final TestDatabase database;
    private final String queue;
    private final String partition;
    private int pushed;

    private ScriptedMessages(Broker broker, TestDatabase database, String queue) {
        this.broker = broker;
        this.database = database;
        this.queue = queue;
        this.partition = Broker.unique("p");
    }

    static ScriptedMessages of(Broker broker, TestDatabase database, String queue) {
        database.execute("create table if not exists handled (id bigserial, place text, word text, attempt int,"
                + " at timestamptz default clock_timestamp());"
            + " create table if not exists handled_row (place text primary key, attempt int);"
            + " create table if not exists worker_event (id serial, kind text, place text, attempt int, detail text)");
        return new ScriptedMessages(broker, database, queue);
    }

    /** Pushes a message with a script for each attempt: words separated by {@code |}, of which the last one says how the attempt ends. */
    ScriptedMessages push(String... attempts) {
        List<List<String>> words = Arrays.stream(attempts).map(attempt -> List.of(attempt.split("\\|"))).toList();
        broker.push(queue, partition, partition + "-" + pushed++, Map.of("attempts", words));
        return this;
    }

    String place(int offset) {
        return queue + "/" + partition + "/" + offset;
    }

    String partition() {
        return partition;
    }

    /** Waits until the group has settled this many messages. */
    ScriptedMessages awaitSettled(int messages) {
        await().until(() -> Long.valueOf(messages).equals(broker.position(GROUP, queue, partition)));
        return this;
    }

    /** Moves the group past its messages. One that is always abandoned would keep the server busy. */
    void discard() {
        broker.commit(new StepRequest().position(queue, GROUP, partition, pushed));
    }

    static ConditionFactory await() {
        return Awaitility.await().atMost(LIMIT).pollInterval(Duration.ofMillis(20));
    }

    /** The attempts that have rows in the business table, in order. */
    List<String> rows(int offset) {
        return database.texts("select coalesce(word, '') || coalesce(attempt::text, '') from handled where place = ? order by 1",
            place(offset));
    }

    List<String> jpaRows(int offset) {
        return database.texts("select attempt::text from handled_row where place = ?", place(offset));
    }

    List<String> archived() {
        return database.texts("select message_offset || ' ' || consumer_group from lockstep.message_archive where queue_name = ? and partition_name = ?"
                + " order by message_offset", queue, partition);
    }

    /** The offset, error and retries of each dead letter. */
    List<String> deadLetters() {
        return database.texts("select d.message_offset || ' ' || d.error || ' ' || d.retry_count from lockstep.dead_letter d"
                + " join lockstep.partition p on p.id = d.partition_id where p.name = ? and d.consumer_group = ? order by 1", partition, GROUP);
    }

    /** The events of a message in order, without its start. */
    List<String> events(int offset) {
        return database.texts("select lower(kind) || attempt from worker_event where place = ? order by id", place(offset));
    }

    /** The cursor's lease, retries and delay as text; empty if there is no cursor. */
    String cursor() {
        return database.text("select coalesce(c.lease_id::text, 'free') || ' ' || c.retries_used from lockstep.cursor c"
                + " join lockstep.partition p on p.id = c.partition_id where p.name = ? and c.consumer_group = ?", partition, GROUP);
    }

    String number(String sql, Object... values) {
        return database.text(sql, values);
    }

    static String json(Object value) {
        return Json.write(value);
    }
}
