package dev.lockstep.documents;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.Json;
import dev.lockstep.testing.TestDatabase;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Makes calls that all find the same {@link Scenario}, and describes their outcomes so that they can be compared. */
@NullMarked
final class Trials implements AutoCloseable {
    private static final String OWN = """
        with n as (select unnest(string_to_array(?, ' ')) as name),
            q as (select id from lockstep.queue where name in (select name from n)),
            p as (select id from lockstep.partition where queue_id in (select id from q))
        """;
    /** The tables that no job changes in the background, by the condition on the rows of a scenario. */
    private static final Map<String, List<String>> TABLES = Map.of(
        "name in (select name from n)", List.of("queue", "schedule", "stream_query"),
        "queue_id in (select id from q)", List.of("partition", "consumer_group", "dead_letter", "lifetime", "pause"),
        "partition_id in (select id from p)",
        List.of("message", "delayed_message", "cursor", "open_message", "failed_attempt", "stream_state"),
        "queue_name in (select name from n)", List.of("timer"),
        "namespace in (select name from n) or key in (select name || '#0' from n)", List.of("kv"),
        "transaction_id in (select name from n)", List.of("trace"));
    private static final String ROWS = OWN + TABLES.entrySet().stream().flatMap(tables -> tables.getValue().stream()
        .map(table -> "select jsonb_build_object('%s', t)::text from lockstep.%s t where %s".formatted(table, table, tables.getKey())))
        .collect(Collectors.joining(" union all ", "", " order by 1"));
    private static final String NAMES = "orders receipts reminders paid billing audit invoices order-7-paid";

    private static final Pattern COUNTED = Pattern.compile("id|\\w+(Id|_id|Ms|_ms|Seconds)|version|token|expect|changes|era|swept_end");
    private static final Pattern UUID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}[\\w.:-]*");
    private static final Pattern TIME = Pattern.compile("\\d{4}-\\d\\d-\\d\\dT[\\d:.]+(Z|[+-]\\d\\d:\\d\\d)");
    /** No lease or delay of an example is near it. */
    private static final Duration SOON = Duration.ofMinutes(30);

    /** What a call answers. */
    record Answer(boolean isRefusal, String status, String json) { }

    /** An answer, and the rows that the call has added, changed or deleted. */
    record Outcome(Answer answer, List<String> changes) { }

    private final Http http = Http.ofTestServer();
    private final TestDatabase database = TestDatabase.ofTestServer();
    private final String example;
    private @Nullable Scenario unchanged;
    private List<String> rowsBefore = List.of();

    /** Prepares for calls that need no more than this example mentions. */
    Trials(String example) {
        this.example = example;
    }

    Outcome of(Function<Scenario, Answer> call) {
        Scenario scenario = scenario();
        Answer answer = call.apply(scenario);
        // if a refused call has left something behind, the next call shows it
        List<String> rows = answer.isRefusal() ? rowsBefore : rows(scenario);
        List<String> changes = Stream.concat(difference("+", rows, rowsBefore, scenario), difference("-", rowsBefore, rows, scenario))
            .toList();
        if (!changes.isEmpty()) {
            close();
        }
        return new Outcome(new Answer(answer.isRefusal(), answer.status(), comparable(answer.json(), scenario)), changes);
    }

    private Scenario scenario() {
        if (unchanged == null) {
            unchanged = new Scenario(http, example);
            rowsBefore = rows(unchanged);
        }
        return unchanged;
    }

    private List<String> rows(Scenario scenario) {
        return database.texts(ROWS, scenario.fill(NAMES));
    }

    private static Stream<String> difference(String sign, List<String> rows, List<String> others, Scenario scenario) {
        return rows.stream().filter(row -> !others.contains(row)).map(row -> sign + comparable(row, scenario)).sorted();
    }

    /** Leaves out what differs between two scenarios or two moments, and the warnings. */
    private static String comparable(String json, Scenario scenario) {
        String text = json.isEmpty() ? "" : Json.write(withoutCounters(Json.read(json))).replace(scenario.fill("orders").substring(6), "");
        Instant soon = Instant.now().plus(SOON);
        return TIME.matcher(UUID.matcher(text).replaceAll("<uuid>"))
            .replaceAll(time -> Instant.parse(time.group()).isAfter(soon) ? "<later>" : "<time>");
    }

    private static JsonNode withoutCounters(JsonNode node) {
        if (node instanceof ObjectNode object) {
            object.remove(List.of("warnings", "warning"));
            new ArrayList<>(object.properties()).stream()
                .filter(field -> COUNTED.matcher(field.getKey()).matches() && field.getValue().asText().matches("[\\d.]+"))
                .forEach(field -> object.set(field.getKey(), TextNode.valueOf("<number>")));
        }
        if (node instanceof ObjectNode || node instanceof ArrayNode) {
            node.forEach(Trials::withoutCounters);
        }
        return node;
    }

    /** Deletes the scenario. Hundreds of them would burden the other tests of the server. */
    @Override
    public void close() {
        if (unchanged != null) {
            database.texts(OWN + """
                , timers as (delete from lockstep.timer where queue_name in (select name from n)),
                    schedules as (delete from lockstep.schedule where name in (select name from n))
                select name from lockstep.queue where id in (select id from q)""", unchanged.fill(NAMES))
                .forEach(queue -> http.delete("/api/v1/resources/queues/" + queue));
            unchanged = null;
        }
    }
}
