package dev.lockstep.model;

import static dev.lockstep.model.Judge.require;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.Json;
import dev.lockstep.testing.SqlSession;
import dev.lockstep.testing.TestDatabase;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;

/** The real queue of a history: its routes, and what no route offers, above all a way to let time pass. */
final class ServedQueue implements AutoCloseable {
    /** Updates that make all instants of a queue older, in the order of the server's locks. Later tables and columns are found too. */
    private static final String SHIFTS = """
        select format('update lockstep.%I set %s where %s', table_name,
            string_agg(format('%1$I = %1$I - interval '':seconds seconds''', column_name), ', ') filter (where data_type like 'timestamp%'),
            case when bool_or(column_name = 'queue_id') then 'queue_id = :queue' else 'partition_id in (:partitions)' end)
        from information_schema.columns
        where table_schema = 'lockstep' and table_name not in ('queue_sample', 'trace', 'message_archive', 'retention_due', 'intake')
        group by table_name
        having bool_or(data_type like 'timestamp%') and bool_or(column_name in ('queue_id', 'partition_id'))
        order by array_position(array['cursor', 'open_message', 'partition'], table_name::text), table_name""";

    /** The job that deletes purged messages locks no partition, only this row. */
    private static final String AWAIT_SWEEP = "select from lockstep.purged_range where partition_id in (:partitions) for update;";

    private static String shifts;

    final String name = Broker.unique("model");
    /** Gets a message for each one that a handler completes. */
    final String ledger = name + "-ledger";
    /** Gets the messages of timers that wait for bundles. */
    final String reports = name + "-reports";
    /** Gets the dead letters that are moved. */
    final String parked = name + "-parked";
    /** A change of a group's start concerns all its queues, so no other history has this name. */
    final String lateGroup = name + "-late";
    final Wire wire;
    private final Connection database;
    private final Map<String, String> partitionIds = new HashMap<>();
    private final String id;

    /** @param wireOfQueue gets the name of the queue */
    ServedQueue(Function<String, Wire> wireOfQueue) throws SQLException {
        wire = wireOfQueue.apply(name);
        database = wire.database.open();
        configure(Map.of());
        id = column("select id from lockstep.queue where name = ?", name).get(0);
    }

    /** An object of names and values. Those whose value is null are left out. */
    static Map<String, Object> fields(Object... pairs) {
        Map<String, Object> fields = new LinkedHashMap<>();
        for (int i = 0; i < pairs.length; i += 2) {
            if (pairs[i + 1] != null) {
                fields.put((String) pairs[i], pairs[i + 1]);
            }
        }
        return fields;
    }

    static JsonNode ok(Response response) {
        require(response.status() / 100 == 2, "the server answers %d %s", response.status(), response.text());
        return Json.read(response.text().isEmpty() ? "{}" : response.text());
    }

    /** Paths begin behind {@code /api/v1/}. */
    Response post(String path, Object body) {
        return wire.send("POST", path, body);
    }

    Response get(String path, Map<String, Object> query) {
        return wire.send("GET", path + query(query), null);
    }

    Response delete(String path) {
        return wire.send("DELETE", path, null);
    }

    Response configure(Map<String, Object> options) {
        return post("configure", Map.of("queue", name, "options", options));
    }

    /** Calls the {@link InsideServer}. */
    JsonNode inside(String what, Object... parameters) {
        Map<String, Object> all = fields(parameters);
        all.put("queue", name);
        return ok(wire.inside(what, all));
    }

    static String query(Map<String, Object> parameters) {
        return parameters.entrySet().stream()
            .map(one -> one.getKey() + "=" + URLEncoder.encode(one.getValue().toString(), StandardCharsets.UTF_8))
            .collect(Collectors.joining("&", "?", ""));
    }

    synchronized String partitionId(String partition) {
        return partitionIds.computeIfAbsent(partition,
            missing -> column("select id from lockstep.partition where queue_id = " + id + " and name = ?", partition).get(0));
    }

    /** The lease that the message has to itself, as on a work queue. */
    Optional<String> ownLease(String group, Got got) {
        return column("select lease_id from lockstep.open_message where partition_id = " + partitionId(got.partition())
            + " and consumer_group = ? and lease_id is not null and message_offset = " + got.offset(), group).stream().findFirst();
    }

    /** A lease that has not ended. That of an ordered partition has no offset. */
    record LiveLease(String group, String partition, Optional<Long> offset) {
    }

    List<LiveLease> liveLeases() {
        return rows("""
            select consumer_group, p.name, message_offset from lockstep.partition p join (
                select partition_id, consumer_group, null as message_offset, lease_id, lease_until from lockstep.cursor
                union all select partition_id, consumer_group, message_offset, lease_id, due_at from lockstep.open_message) l
            on l.partition_id = p.id where lease_id is not null and lease_until > clock_timestamp() and p.queue_id =""" + id).stream()
            .map(row -> new LiveLease(row.get(0), row.get(1), Optional.ofNullable(row.get(2)).map(Long::valueOf))).toList();
    }

    /** Makes the queue older. The nodes' caches do not notice, and take up to a second to catch up. */
    void pass(Duration time, Set<String> partitions) {
        String ids = partitions.stream().map(this::partitionId).collect(Collectors.joining(", "));
        String shift = shifts(wire.database).replace(":queue", id).replace(":partitions", ids);
        wire.mayStrike("DELAYED", Commit.APPEND.with(name), () -> {
            rows(shift.replace(":seconds", Long.toString(time.toSeconds())));
            appendDue();
        });
    }

    private static synchronized String shifts(TestDatabase database) {
        if (shifts == null) {
            shifts = AWAIT_SWEEP + String.join(";", database.texts(SHIFTS));
        }
        return shifts;
    }

    static void await(Callable<Boolean> condition) {
        await(condition, holds -> holds);
    }

    static <T> T await(Callable<T> value, Predicate<T> condition) {
        return Awaitility.await().dontCatchUncaughtExceptions().pollInSameThread().pollDelay(Duration.ZERO)
            .pollInterval((polls, previous) -> Duration.ofMillis(Math.min(100, 5 + polls / 4))).until(value, condition);
    }

    /** Until a call has ended or some call waits for a lock. */
    void awaitEndOrLock(Future<?> call) {
        await(() -> call.isDone() || !column("select pid from pg_locks where not granted").isEmpty());
    }

    /** Pushes items of a push over HTTP in one transaction of SQL, and waits until they are appended. */
    void pushInSql(List<Map<String, Object>> items) {
        wire.mayStrike("INTAKE", Commit.APPEND.with(name), () -> {
            commitInSql(items);
            await(() -> column("select id from lockstep.intake where queue_id = " + id).isEmpty());
        });
    }

    private void commitInSql(List<Map<String, Object>> items) {
        try (SqlSession sql = SqlSession.open(wire.database)) {
            for (Map<String, Object> item : items) {
                Map<String, Object> options = new HashMap<>(item);
                options.keySet().retainAll(Set.of("headers", "priority", "delayMs", "ttlMs"));
                String state = sql.tryPush(name, Json.write(item.get("payload")), (String) item.get("partition"),
                    (String) item.get("transactionId"), Json.write(options));
                require(state.equals(SqlSession.OK), "the push in SQL fails with %s", state);
            }
            sql.commit();
        }
    }

    /** Sets a timer for an item of a push over HTTP, and waits until it has fired. */
    void pushByTimer(Map<String, Object> item) {
        wire.mayStrike("FIRING", Commit.APPEND.with(name), () -> wire.sparing(() -> fireTimer(item)));
    }

    private void fireTimer(Map<String, Object> item) {
        ok(post("timers", Map.of("operations", List.of(fields("op", "schedule", "queue", name, "partition", item.get("partition"),
            "timerKey", "push", "delayMs", 0, "txn", item.get("transactionId"), "headers", item.get("headers"),
            "payload", Base64.getEncoder().encodeToString(Json.write(item.get("payload")).getBytes(StandardCharsets.UTF_8)))))));
        await(() -> column("select timer_key from lockstep.timer where queue_name = ?", name).isEmpty());
    }

    /** Returns the SQLSTATE. */
    String ackInSql(String receipt, boolean commits) {
        try (SqlSession sql = SqlSession.open(wire.database)) {
            String state = sql.attempt("select lockstep.ack(?)", receipt);
            sql.run(commits ? "commit" : "rollback");
            return state;
        }
    }

    void appendDue() {
        await(() -> {
            List<String> due = column("select distinct p.name from lockstep.partition p join lockstep.delayed_message d"
                + " on d.partition_id = p.id where p.queue_id = " + id + " and d.due_at <= clock_timestamp()");
            due.forEach(partition -> inside("append", "partition", partition));
            return due.isEmpty();
        });
    }

    /** Returns the partitions on which the group has a position, and which this leaves alone. */
    List<String> setLateStartBack() {
        ok(wire.postForAll("consumer-groups/" + lateGroup + "/subscription", Map.of("subscriptionTimestamp", "2000-01-01T00:00:00Z")));
        return column("select p.name from lockstep.partition p join lockstep.cursor c on c.partition_id = p.id where p.queue_id = " + id
            + " and c.consumer_group = ?", lateGroup);
    }

    Set<Long> storedOffsets(String partition) {
        return column("select message_offset from lockstep.message m join lockstep.partition p on p.id = m.partition_id"
            + " where p.id = " + partitionId(partition) + " and message_offset >= log_start").stream()
            .map(Long::valueOf).collect(Collectors.toSet());
    }

    /** Is read after each action, which the route would make twice as slow. */
    List<Letters.Seen> deadLetters() {
        return rows("select consumer_group, p.name, message_offset, d.id, concat_ws(' ', error, detail) from lockstep.dead_letter d"
            + " join lockstep.partition p on p.id = d.partition_id where d.queue_id = " + id + " order by 1, 2, 3").stream()
            .map(row -> new Letters.Seen(new Letters.Place(row.get(0), row.get(1), Long.parseLong(row.get(2))), row.get(3), row.get(4)))
            .toList();
    }

    List<String> committedWork() {
        return column("select payload::json #>> '{}' from lockstep.queue q join lockstep.partition p on p.queue_id = q.id"
            + " join lockstep.message m on m.partition_id = p.id where q.name = ? order by message_offset", ledger);
    }

    /** Payload and headers of each. */
    List<List<String>> reports() {
        return rows("select payload, headers from lockstep.queue q join lockstep.partition p on p.queue_id = q.id"
            + " join lockstep.message m on m.partition_id = p.id where q.name = ? order by message_offset", reports);
    }

    /** No key opens plain text that is marked as encrypted. A pop may make dead letters of it meanwhile. */
    void markEncrypted(String partition, boolean isEncrypted) {
        String ofPartition = " set encrypted = " + isEncrypted + " where partition_id = (select id from lockstep.partition"
            + " where queue_id = " + id + " and name = ?)";
        rows("update lockstep.message" + ofPartition, partition);
        if (!isEncrypted) {
            rows("update lockstep.dead_letter" + ofPartition + " and encrypted", partition);
        }
    }

    private List<String> column(String sql, String... values) {
        return rows(sql, values).stream().map(row -> row.get(0)).toList();
    }

    private List<List<String>> rows(String sql, String... values) {
        try (PreparedStatement statement = database.prepareStatement(sql)) {
            for (int i = 0; i < values.length; i++) {
                statement.setString(i + 1, values[i]);
            }
            List<List<String>> rows = new ArrayList<>();
            ResultSet result = statement.execute() ? statement.getResultSet() : null;
            while (result != null && result.next()) {
                List<String> row = new ArrayList<>();
                for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
                    row.add(result.getString(i));
                }
                rows.add(row);
            }
            return rows;
        } catch (SQLException e) {
            throw new IllegalStateException(sql, e);
        }
    }

    @Override
    public void close() throws SQLException {
        database.close();
    }

    void remove() {
        delete("resources/queues/" + name);
        delete("resources/queues/" + ledger);
        delete("resources/queues/" + reports);
        delete("resources/queues/" + parked);
    }
}
