package dev.lockstep.documents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.documents.ApiDocument.Operation;
import dev.lockstep.documents.Trials.Answer;
import dev.lockstep.documents.Trials.Outcome;
import dev.lockstep.platform.input.Destructive;
import dev.lockstep.platform.security.Routes;
import dev.lockstep.testing.BackgroundJobs;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.Json;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.SqlSession;
import dev.lockstep.testing.TestDatabase;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Many languages send null or an empty value for what is not set. This test sends both for each field and parameter of {@code /openapi},
 * and for each argument of the SQL functions. The call is refused, or it has the same response and writes the same rows as without the
 * field. A filter of a destructive call must be refused.
 */
@NullMarked
@ArquillianTest
@RunAsClient
class UnsetFieldsIT {
    /** Values with a meaning of their own, which the references, Queen's clients or the libraries rely on. */
    private static final Pattern HAS_MEANING = anyOf(
        // any JSON value is a payload or a value, and the empty text is a key of a stream
        "(?!.*(replay|retry) ).* /body/(.*/)?(payload|value|data)=.*", ".* /body/state_ops/\\*/key=\"\"",
        // a call without operations does nothing
        ".* /body/(.*/)?(items|operations|entries)=\\[]",
        // forgets the position, and resets the option
        ".*/transaction /body/positions/\\*/offset=null", ".*/configure /body/options/\\w+=null",
        // all named partitions, the queue itself, and a group that takes every message
        ".*/peek /body/partition=\"\"", ".*/close /body/consumerGroup=\"\"", ".*/subscription /body/where=(\"\"|\\[])");

    /** Besides flags, the fields of destructive calls without which they reach no further. */
    private static final Pattern IS_NO_FILTER = anyOf(".* /header/.*", ".* /body/(limit|after)=.*", ".* /query/(txn|tenant)=.*",
        ".*(\\{id}/replay|\\{transactionId}/retry) /body/.*", ".*/subscription /body/.*", ".*/jobs/.* /query/partition=.*",
        ".*/partitions/\\{partitionId}/\\w+ /body/consumerGroup=.*", ".*/skip /body/(offset|reason)=.*",
        // a pause destroys nothing, and its responses say null for all groups and partitions
        "POST /api/v1/pauses /body/.*");

    private static final String WAITING_TIMER = "{'op':'schedule','queue':'receipts','timerKey':'k','delayMs':600000,'txn':'t',"
        + "'payload':'MQ==','after':{'bundle':'b','queues':['receipts']}}";
    /** Bodies with the objects that the examples lack. */
    private static final Map<String, List<String>> MORE_BODIES = Map.of(
        "POST /api/v1/transaction", List.of("{'operations':[{'type':'push','queue':'receipts','payload':1}]}",
            "{'timers':[" + WAITING_TIMER + "]}"),
        "POST /api/v1/timers", List.of("{'operations':[" + WAITING_TIMER + "]}"),
        "POST /api/v1/configure", List.of("{'queue':'receipts','options':{'retryBackoff':{'initialMs':1000}}}"));

    /** In place of examples whose names are not those of a scenario, or that change nothing. */
    private static final Map<String, List<String>> OTHER_BODIES = Map.of(
        "POST /api/v1/locks", List.of("{'operations':[{'op':'acquire','name':'paid','ttlSeconds':600}]}"),
        "POST /streams/v1/queries", List.of("{'name':'paid','source_queue':'receipts','config_hash':'1'}"),
        "POST /api/v1/dlq/delete", List.of("{'queue':'invoices','reason':'no such customer'}"),
        "POST /api/v1/dlq/replay", List.of("{'queue':'invoices','reason':'no such customer'}"));

    /** A call of each SQL function for applications. It has each option that the function takes. */
    private static final Map<String, String> SQL_CALLS = Map.of(
        "push", "{'queue':'orders','payload':'12','partition':'p','transaction_id':'t','options':"
            + "{'headers':{'a':'b'},'delayMs':600000,'priority':1,'ttlMs':7200000,'traceparent':'x'}}",
        "set_timer", "{'queue':'orders','timer_key':'k','delay_ms':600000,'payload':'12','partition':'p','transaction_id':'t','options':"
            + "{'headers':{'a':'b'},'traceparent':'x',"
            + "'after':{'bundle':'b','queues':['orders'],'consumerGroup':'g','waitForReplay':true}}}",
        "cancel_timer", "{'queue':'orders','timer_key':'k'}",
        "ack", "{'receipt':'none'}",
        "grant_queue", "{'permission':'consume','pattern':'orders','grantee':'public'}",
        "revoke_queue", "{'permission':'consume','pattern':'orders','grantee':'public'}");

    private final Http http = Http.ofTestServer();
    private final TestDatabase database = TestDatabase.ofTestServer();
    /** A timer that waits for a bundle without members would fire at any moment. */
    private final BackgroundJobs.Pause bundles = BackgroundJobs.ofTestServer().pause("bundles");
    private final List<String> faults = new ArrayList<>();

    /** A field of the object at a JSON Pointer of a call, with a value that may mean that it is not set. */
    private record Unset(String object, String name, JsonNode value, boolean isFlag) {
        String field() {
            return object.replaceAll("/\\d+", "/*") + "/" + name;
        }

        ObjectNode objectIn(JsonNode call) {
            return (ObjectNode) call.at(object);
        }

        @Override
        public String toString() {
            return field() + "=" + value;
        }
    }

    @Deployment(testable = false)
    static WebArchive war() {
        return LockstepArchive.with();
    }

    /** A {@link Scenario} turns the recording on. */
    @AfterEach
    void restoreTheServer() {
        bundles.close();
        http.post("/api/v1/system/steps", Map.of("enabled", false));
    }

    @Test
    @Tag("release")
    void overHttp() {
        ApiDocument document = ApiDocument.of(http);
        Set<String> destructive = Routes.all().stream().filter(route -> route.method().isAnnotationPresent(Destructive.class))
            .map(Object::toString).collect(Collectors.toSet());
        for (Operation operation : document.operations().values()) {
            JsonNode schema = document.requestBody(operation).path("schema");
            Set<String> unvisited = fieldsOf(document.schemas(), schema, "/body").collect(Collectors.toCollection(TreeSet::new));
            for (ObjectNode call : calls(document, operation)) {
                List<Unset> fields = Stream.concat(parameters(document, operation),
                    unsets(document.schemas(), schema, call.path("body"), "/body")).toList();
                fields.forEach(field -> unvisited.remove(field.field()));
                new Walk(operation.toString(), call, (scenario, one) -> send(operation, scenario, one), target(operation, call) + call)
                    .through(fields, destructive.contains(operation.toString()));
            }
            // a bare array has the fields of operations, and a step among several is read as one that comes alone
            unvisited.removeIf(field -> field.startsWith("/body/*/") || field.startsWith("/body/steps/*/step/"));
            unvisited.forEach(field -> faults.add(operation + " " + field + " is in no example; add a body to MORE_BODIES"));
        }
        assertEquals("", String.join("\n", faults));
    }

    @Test
    void inSql() {
        Map<String, String> signatures = database.texts("""
            select proname || ' ' || array_to_string(proargnames, ',') from pg_proc
            where pronamespace = 'lockstep'::regnamespace and (prosecdef or proname in ('grant_queue', 'revoke_queue'))""").stream()
            .collect(Collectors.toMap(row -> row.split(" ")[0], row -> row.split(" ")[1]));
        assertEquals(new TreeSet<>(SQL_CALLS.keySet()), new TreeSet<>(signatures.keySet()));
        SQL_CALLS.forEach((function, arguments) -> {
            ObjectNode call = (ObjectNode) json(arguments);
            assertEquals(signatures.get(function), call.properties().stream().map(Map.Entry::getKey).collect(Collectors.joining(",")));
            new Walk(function, call, (scenario, one) -> select(function, scenario, one), "orders")
                .through(arguments(call, "").toList(), false);
        });
        assertEquals("", String.join("\n", faults));
    }

    /** Tries the unset fields of one call. */
    private final class Walk {
        private final String name;
        private final ObjectNode call;
        private final BiFunction<Scenario, JsonNode, Answer> sender;
        private final Trials trials;
        private final Map<JsonNode, Outcome> outcomes = new HashMap<>();

        Walk(String name, ObjectNode call, BiFunction<Scenario, JsonNode, Answer> sender, String mentions) {
            this.name = name;
            this.call = call;
            this.sender = sender;
            this.trials = new Trials(mentions);
        }

        void through(List<Unset> fields, boolean isDestructive) {
            Map<Object, List<Unset>> groups = new LinkedHashMap<>();
            try (trials) {
                for (Unset field : fields.stream().filter(one -> !HAS_MEANING.matcher(name + " " + one).matches()).toList()) {
                    boolean isFilter = isDestructive && !field.isFlag() && !IS_NO_FILTER.matcher(name + " " + field).matches();
                    if (isFilter || field.object().equals("/path")) {
                        requireRefused(field);
                    } else {
                        // fields that the call lacks are sent together, which saves scenarios
                        Object group = field.objectIn(call).has(field.name()) ? field : List.of(field.object(), field.value());
                        groups.computeIfAbsent(group, _ -> new ArrayList<>()).add(field);
                    }
                }
                groups.values().forEach(this::requireRefusedOrAbsent);
                if (!fields.isEmpty() && !name.equals("ack")) {
                    assertFalse(known(call).answer().isRefusal(), () -> name + " " + call + " proves nothing: " + known(call));
                }
            }
        }

        private void requireRefused(Unset field) {
            Outcome outcome = outcome(with(List.of(field)));
            if (!outcome.answer().isRefusal()) {
                faults.add(name + " " + field + " is not refused: " + outcome.answer());
            }
        }

        private void requireRefusedOrAbsent(List<Unset> fields) {
            Outcome outcome = outcome(with(fields));
            boolean isRefused = outcome.answer().isRefusal();
            if (isRefused ? fields.size() == 1 : isAsWithout(fields, outcome)) {
                return;
            }
            if (fields.size() == 1) {
                faults.add("%s %s\n    gives   %s\n    without %s".formatted(name, fields.getFirst(), outcome, known(without(fields))));
            } else {
                requireRefusedOrAbsent(fields.subList(0, fields.size() / 2));
                requireRefusedOrAbsent(fields.subList(fields.size() / 2, fields.size()));
            }
        }

        /** A list may show what the server's jobs change meanwhile. Then it is read between two reads that agree. */
        private boolean isAsWithout(List<Unset> fields, Outcome outcome) {
            JsonNode without = without(fields);
            if (outcome.equals(known(without)) || !name.startsWith("GET") || !outcome.changes().isEmpty()) {
                return outcome.equals(known(without));
            }
            List<Outcome> reads = Awaitility.await().atMost(Duration.ofSeconds(60)).pollInSameThread().pollDelay(Duration.ZERO)
                .until(() -> List.of(outcome(without), outcome(with(fields)), outcome(without)),
                    all -> all.getFirst().equals(all.getLast()));
            return reads.get(1).equals(reads.getFirst());
        }

        private JsonNode with(List<Unset> fields) {
            JsonNode changed = call.deepCopy();
            fields.forEach(field -> field.objectIn(changed).set(field.name(), field.value()));
            return changed;
        }

        private JsonNode without(List<Unset> fields) {
            JsonNode changed = call.deepCopy();
            fields.forEach(field -> field.objectIn(changed).remove(field.name()));
            return changed;
        }

        private Outcome known(JsonNode one) {
            return outcomes.computeIfAbsent(one, this::outcome);
        }

        private Outcome outcome(JsonNode one) {
            return trials.of(scenario -> sender.apply(scenario, one));
        }
    }

    // -- HTTP: a call is an object with path, query, header and body --

    private static List<ObjectNode> calls(ApiDocument document, Operation operation) {
        ObjectNode call = (ObjectNode) json("{'path':{},'query':{},'header':{}}");
        document.parameters(operation).stream().filter(one -> one.has("example") && !one.get("in").asText().equals("header"))
            .forEach(one -> call.withObjectProperty(one.get("in").asText()).put(one.get("name").asText(), one.get("example").asText()));
        JsonNode example = document.requestBody(operation).path("example");
        List<String> others = OTHER_BODIES.getOrDefault(operation.toString(), List.of());
        return example.isMissingNode() ? List.of(call) : Stream.concat(others.isEmpty() ? Stream.of(example) : Stream.of(),
                Stream.concat(others.stream(), MORE_BODIES.getOrDefault(operation.toString(), List.of()).stream()).map(UnsetFieldsIT::json))
            .map(body -> call.deepCopy().<ObjectNode>set("body", body)).toList();
    }

    /** Without the last name of its path, a GET is the list. */
    private static Stream<Unset> parameters(ApiDocument document, Operation operation) {
        return document.parameters(operation).stream()
            .filter(one -> !operation.verb().equals("GET") || !one.get("in").asText().equals("path"))
            .map(one -> new Unset("/" + one.get("in").asText(), one.get("name").asText(), json("''"),
                isOfType(document.schemas().resolve(one.get("schema")), "boolean")));
    }

    /** The fields that the schema allows in the objects of this value. */
    private static Stream<Unset> unsets(JsonSchema schemas, JsonNode reference, JsonNode value, String at) {
        JsonNode schema = schemas.resolve(reference);
        List<Unset> found = new ArrayList<>();
        schema.path("allOf").forEach(part -> unsets(schemas, part, value, at).forEach(found::add));
        Stream.of("oneOf", "anyOf").flatMap(kind -> schema.path(kind).valueStream())
            .filter(one -> schemas.differences(one, value).isEmpty()).forEach(one -> unsets(schemas, one, value, at).forEach(found::add));
        for (int i = 0; value.isArray() && i < value.size(); i++) {
            unsets(schemas, schema.path("items"), value.get(i), at + "/" + i).forEach(found::add);
        }
        if (value.isObject()) {
            JsonSchema.fields(schema).forEach((name, field) -> {
                JsonNode type = schemas.resolve(field);
                emptyValues(isOfType(type, "array"), isOfType(type, "object"))
                    .forEach(empty -> found.add(new Unset(at, name, empty, isOfType(type, "boolean"))));
                unsets(schemas, field, value.path(name), at + "/" + name).forEach(found::add);
            });
        }
        return found.stream();
    }

    /** All fields of a schema, whether or not a body reaches them. */
    private static Stream<String> fieldsOf(JsonSchema schemas, JsonNode reference, String at) {
        JsonNode schema = schemas.resolve(reference);
        Stream<String> ofParts = Stream.of("allOf", "oneOf", "anyOf").flatMap(kind -> schema.path(kind).valueStream())
            .flatMap(part -> fieldsOf(schemas, part, at));
        Stream<String> ofItems = schema.has("items") ? fieldsOf(schemas, schema.get("items"), at + "/*") : Stream.of();
        Stream<String> own = JsonSchema.fields(schema).entrySet().stream().flatMap(field ->
            Stream.concat(Stream.of(at + "/" + field.getKey()), fieldsOf(schemas, field.getValue(), at + "/" + field.getKey())));
        return Stream.concat(ofParts, Stream.concat(ofItems, own));
    }

    private static boolean isOfType(JsonNode schema, String type) {
        return schema.path("type").toString().contains(type);
    }

    private static Stream<JsonNode> emptyValues(boolean isArray, boolean isObject) {
        return Stream.of("null", "''", isArray ? "[]" : isObject ? "{}" : "null").distinct().map(UnsetFieldsIT::json);
    }

    private static String target(Operation operation, JsonNode call) {
        String path = operation.path();
        for (Map.Entry<String, JsonNode> part : call.get("path").properties()) {
            path = path.replace("{" + part.getKey() + "}", encoded(part.getValue()));
        }
        return call.get("query").isEmpty() ? path : call.get("query").propertyStream()
            .map(one -> one.getKey() + "=" + encoded(one.getValue())).collect(Collectors.joining("&", path + "?", ""));
    }

    private static String encoded(JsonNode text) {
        return URLEncoder.encode(text.asText(), StandardCharsets.UTF_8).replace("+", "%20");
    }

    private Answer send(Operation operation, Scenario scenario, JsonNode example) {
        JsonNode call = Json.read(scenario.fill(Json.write(example)));
        Http.Response response = http.send(operation.verb(), target(operation, call), call.has("body") ? call.get("body") : null,
            call.get("header").propertyStream().collect(Collectors.toMap(Map.Entry::getKey, one -> one.getValue().asText())));
        assertTrue(response.status() < 500, () -> operation + " " + call + ": " + response);
        String json = response.header("Content-Type").contains("application/json") ? response.text()
            : Json.write(response.text().lines().map(Json::read).toList());
        boolean isRolledBack = !json.isEmpty() && Json.read(json).has("reason") && !Json.read(json).path("success").asBoolean(true);
        boolean isHandedBack = response.text().startsWith("{\"steps\":[{\"sendAlone\"");
        return new Answer(response.status() >= 400 || isRolledBack || isHandedBack, Integer.toString(response.status()), json);
    }

    // -- SQL: a call is an object of arguments --

    private static Stream<Unset> arguments(JsonNode object, String at) {
        return object.propertyStream().flatMap(field -> Stream.concat(
            emptyValues(field.getValue().isArray(), field.getValue().isObject()).map(empty -> new Unset(at, field.getKey(), empty, false)),
            field.getKey().equals("headers") ? Stream.of() : arguments(field.getValue(), at + "/" + field.getKey())));
    }

    /** The answer is the timer as the API shows it, because its row keeps the options as they were written. */
    private Answer select(String function, Scenario scenario, JsonNode example) {
        String queue = scenario.fill("orders");
        String arguments = Json.read(scenario.fill(Json.write(example))).propertyStream()
            .map(one -> one.getKey() + " => " + literal(one.getValue())).collect(Collectors.joining(", "));
        try (SqlSession session = SqlSession.open()) {
            String state = session.attempt("select lockstep." + function + "(" + arguments + ")");
            // an invalid value, or no such role or function
            assertTrue(state.matches(SqlSession.OK + "|22...|42704|42883"), () -> function + "(" + arguments + "): " + state);
            if (!state.equals(SqlSession.OK) || function.endsWith("_queue")) {
                return new Answer(!state.equals(SqlSession.OK), state, "");
            }
            session.commit();
        }
        BackgroundJobs.ofTestServer().runOnce("intake");
        SqlSession.awaitMoved(database, queue);
        Answer timer = new Answer(false, SqlSession.OK, http.get("/api/v1/timers/" + queue + "/k").text());
        http.delete("/api/v1/timers/" + queue + "/k");
        return timer;
    }

    private static String literal(JsonNode value) {
        return value.isNull() ? "null" : "'" + Objects.requireNonNullElseGet(value.textValue(), value::toString) + "'";
    }

    private static JsonNode json(String withSingleQuotes) {
        return Json.read(withSingleQuotes.replace('\'', '"'));
    }

    private static Pattern anyOf(String... patterns) {
        return Pattern.compile(String.join("|", patterns));
    }
}
