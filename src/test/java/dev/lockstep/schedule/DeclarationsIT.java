package dev.lockstep.schedule;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.TestDatabase;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Instances that crash, or start at the same time. The test simulates time by moving the stored leases back. */
@ArquillianTest
@RunAsClient
class DeclarationsIT {
    private final Http http = Http.ofTestServer();
    private final TestDatabase database = TestDatabase.ofTestServer();
    private final String name = Broker.unique("declared");

    private final class Instance {
        private final String path = "/api/v1/schedules/" + name + "/declaration?instance=" + UUID.randomUUID();
        private final Map<String, Object> body;

        Instance(String application, int seconds) {
            body = Map.of("everySeconds", seconds, "from", "2999-01-01T00:00:00Z", "queue", name + application.charAt(0), "payload", 1,
                "headers", Map.of("lockstep.application", application));
        }

        JsonNode start() {
            return checked(http.put(path, body));
        }

        int renew() {
            return checked(http.post(path, body)).get("everySeconds").asInt();
        }
    }

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    private static JsonNode checked(Http.Response response) {
        assertEquals(200, response.status(), response.text());
        return response.json();
    }

    private void pass(int seconds) {
        for (String column : List.of("leases", "declarers")) {
            String text = database.text("select " + column + " from lockstep.schedule where name = ?", name);
            database.execute("update lockstep.schedule set " + column + " = ? where name = ?", Pattern.compile("(?<==)\\S+").matcher(text)
                .replaceAll(expiry -> Instant.parse(expiry.group()).minusSeconds(seconds).toString()), name);
        }
    }

    @AfterEach
    void delete() {
        database.execute("delete from lockstep.schedule where starts_with(queue_name, ?)", name);
    }

    @Test
    void theScheduleOfACrashedCanaryIsReplacedWithinThreeRenewals() {
        Instance stable = new Instance("shop", 1);
        stable.start();
        new Instance("shop", 2).start();
        pass(15);
        assertEquals(2, stable.renew());
        pass(15);
        stable.renew();
        pass(15);
        assertEquals(1, stable.renew());
    }

    @Test
    void anOutageDoesNotBringAnOlderVersionBack() {
        Instance older = new Instance("shop", 1);
        Instance newer = new Instance("shop", 2);
        older.start();
        newer.start();
        pass(120);
        assertEquals(List.of(2, 2, 2), List.of(older.renew(), newer.renew(), older.renew()));
    }

    @Test
    void applicationsThatStartAtOnceGetOneScheduleEach() {
        List<CompletableFuture<JsonNode>> starts = IntStream.range(0, 6).mapToObj(number -> new Instance(number % 2 == 0 ? "a" : "b", 1))
            .map(instance -> CompletableFuture.supplyAsync(instance::start, work -> new Thread(work).start())).toList();

        assertEquals(2, starts.stream().map(start -> start.join().get("name").asText()).distinct().count());
        assertEquals(List.of(name + "a", name + "b"),
            database.texts("select queue_name from lockstep.schedule where starts_with(name, ?) order by 1", name));
    }

    @Test
    void aSecondNameFitsAndOverwritesNothing() {
        new Instance("shop", 1).start();
        checked(http.put("/api/v1/schedules/" + name + "@billing", Map.of("cron", "@yearly", "queue", name + "-own", "payload", 1)));

        for (String application : List.of("billing", "x".repeat(500))) {
            String given = new Instance(application, 1).start().get("name").asText();
            assertNotEquals(name, given);
            assertEquals(given, new Instance(application, 2).start().get("name").asText());
        }
        assertEquals(name + "-own", http.get("/api/v1/schedules/" + name + "@billing").json().get("queue").asText());
    }

    @Test
    void theJobDoesNotRunTwiceAfterAnOlderVersionHasTakenTheFirstName() {
        new Instance("shop", 1).start();
        Instance billing = new Instance("billing", 2);
        checked(http.post("/api/v1/schedules/" + billing.start().get("name").asText() + "/pause", null));
        checked(http.put("/api/v1/schedules/" + name, billing.body));

        billing.renew();
        assertEquals(List.of(name + " t"),
            database.texts("select concat_ws(' ', name, paused) from lockstep.schedule where queue_name = ?", name + "b"));
    }

    @Test
    void theWarningOfASecondNameEndsWithTheLeftover() {
        new Instance("shop", 1).start();
        assertTrue(new Instance("billing", 1).start().at("/warnings/0").asText().endsWith("DELETE /api/v1/schedules/" + name));

        checked(http.delete("/api/v1/schedules/" + name));
        JsonNode restarted = new Instance("billing", 1).start();
        assertEquals(name + "@billing", restarted.get("name").asText());
        assertFalse(restarted.has("warnings"), restarted::toString);
    }

    @Test
    void onlyTheTakeoverOfAnotherJobIsWarnedOf() {
        new Instance("shop", 1).start();
        assertFalse(new Instance("store", 1).start().has("warnings"));
        checked(http.post("/api/v1/schedules/" + name + "/pause", null));
        pass(301);

        assertTrue(new Instance("billing", 1).start().at("/warnings/0").asText().contains("is taken over with its pause"));
    }

    @Test
    void aNewScheduleTakesThePauseOfItsOnlyPredecessor() {
        declare("-a", Map.of("paused", true), "");
        declare("-b", Map.of("paused", true), "");
        declare("-running", Map.of(), "");

        JsonNode renamed = declare("-renamed", Map.of(), "-a -a -running -missing");
        assertTrue(renamed.get("paused").asBoolean());
        assertEquals(0, renamed.get("nextRuns").size());
        assertTrue(renamed.at("/warnings/0").asText().contains("begins paused, because it replaces the paused schedule " + name + "-a"));
        assertEquals(List.of(), Stream.of(declare("-added", Map.of(), ""), declare("-of-two", Map.of(), "-a -b"),
            declare("-running", Map.of(), "-a"), declare("-told", Map.of("paused", false), "-a"),
            declare("-queue", Map.of("queue", name + "2"), "-a"), declare("-partition", Map.of("partition", "p"), "-a"),
            declare("-group", Map.of("overlap", false, "consumerGroup", "g"), "-a"),
            declare("-owner", Map.of("headers", Map.of("lockstep.application", "billing")), "-a"))
            .filter(one -> one.get("paused").asBoolean()).toList());
    }

    @Test
    void onlyADeclaredScheduleThatRunsWithoutALeaseIsAbandoned() {
        checked(http.put("/api/v1/schedules/" + name + "-plain", Map.of("cron", "@yearly", "queue", name, "payload", 1)));
        new Instance("shop", 1).start();
        pass(290);
        assertEquals(List.of(), abandoned());

        pass(11);
        assertEquals(1, abandoned().size());
        assertTrue(abandoned().get(0).matches(".* of shop .*DELETE /api/v1/schedules/" + name + ".*spring.application.name.*"));

        checked(http.post("/api/v1/schedules/" + name + "/pause", null));
        assertEquals(List.of(), abandoned());
    }

    private List<String> abandoned() {
        return checked(http.get("/api/v1/schedules?limit=1")).path("abandoned").findValuesAsText("advice").stream()
            .filter(advice -> advice.contains(name)).toList();
    }

    private JsonNode declare(String suffix, Map<String, Object> fields, String former) {
        Map<String, Object> body =
            new HashMap<>(Map.of("cron", "@yearly", "queue", name, "payload", 1, "headers", Map.of("lockstep.application", "shop")));
        body.putAll(fields);
        return checked(http.put("/api/v1/schedules/" + name + suffix + "/declaration?instance=" + UUID.randomUUID()
            + former.replaceAll(" ?(\\S+)", "&former=" + name + "$1"), body));
    }

    @Test
    void aDeclarationNeedsItsInstance() {
        Map<String, Object> body = new Instance("shop", 1).body;
        assertEquals(400, http.put("/api/v1/schedules/" + name + "/declaration", body).status());
        assertEquals(400, http.post("/api/v1/schedules/" + name + "/declaration?instance=one", body).status());
        assertEquals(404, http.get("/api/v1/schedules/" + name).status());
    }

    @Test
    void aScheduleThatNobodyLeasesYieldsOnlyToALeasedOneOfItsPartitionAndGroup() {
        String former = declare("former", Map.of());
        List.of(declare("partition", Map.of("partition", "other")), declare("group", Map.of("consumerGroup", "other")), former)
            .forEach(this::release);
        checked(http.put("/api/v1/schedules/" + name + "-plain", Map.of("cron", "@yearly", "queue", name, "payload", 1)));
        String renamed = declare("renamed", Map.of());
        assertEquals(List.of("group", "partition", "plain", "renamed"), pushingSchedules());

        declare("former", Map.of());
        assertEquals(List.of("former", "group", "partition", "plain", "renamed"), pushingSchedules());

        List.of(former, renamed).forEach(this::release);
        assertEquals(List.of("former", "group", "partition", "plain", "renamed"), pushingSchedules());
    }

    private String declare(String ending, Map<String, String> more) {
        Map<String, Object> body = new HashMap<>(Map.of("cron", "@yearly", "queue", name, "payload", 1));
        body.putAll(more);
        checked(http.put("/api/v1/schedules/" + name + "-" + ending + "/declaration?instance=" + new UUID(0, 1), body));
        return name + "-" + ending;
    }

    private void release(String schedule) {
        database.execute("update lockstep.schedule set leases = ? where name = ?", new UUID(0, 1) + "=" + Instant.EPOCH, schedule);
    }

    /** Makes all schedules of the queue due, and returns the endings of those that push. */
    private List<String> pushingSchedules() {
        database.execute("update lockstep.schedule set last_run_at = null, next_run_at = now(), due_at = now() where queue_name = ?", name);
        await().until(() -> database.number("select count(*) from lockstep.schedule where queue_name = ? and due_at < now()", name) == 0);
        return database.texts("select substr(name, length(queue_name) + 2) from lockstep.schedule where queue_name = ?"
            + " and last_run_at is not null order by 1", name);
    }
}
