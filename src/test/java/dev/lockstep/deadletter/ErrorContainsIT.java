package dev.lockstep.deadletter;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.TestQueue;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The filter {@code errorContains} tells apart the errors that share a reason. */
@ArquillianTest
@RunAsClient
class ErrorContainsIT {
    private static final String START = "x".repeat(1100) + " ";

    private final Http http = Http.ofTestServer();
    private TestQueue queue;

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @BeforeEach
    void failFourJobs() {
        queue = new TestQueue();
        for (String end : List.of("key 7 of ada@example.com", "key 8 of bob@example.com", "null?", "check '5%_\\.*'")) {
            queue.push(1);
            queue.ack(queue.one(), "dlq", "error", START + end);
        }
    }

    private String path(String route, String text) {
        return "/api/v1/dlq" + route + "?queue=" + queue.name() + "&errorContains=" + URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    private Http.Response post(String action, String json) {
        return http.post("/api/v1/dlq/" + action, "{\"queue\":\"" + queue.name() + "\",\"errorContains\":" + json + "}");
    }

    @Test
    void readsByPlainText() {
        Map.of("key", 2, "KEY", 0, "%", 1, "_", 1, "\\", 1, ".*", 1, "'", 1, "", 4).forEach((text, count) -> {
            assertEquals(count, http.get(path("", text)).json().path("total").asInt(), text);
            assertEquals(count, http.get(path("/reasons", text)).json().path("total").asInt(), text);
            assertEquals(count, (int) http.get(path("/export", text)).text().lines().count(), text);
        });
    }

    @Test
    void changesOnlyWhatMatches() {
        assertEquals(1, post("replay", "\"key 7\"").json().path("done").asInt());
        assertEquals(1, post("delete", "\"%\"").json().path("done").asInt());
        assertEquals(1, http.delete(path("", "null")).json().path("deleted").asInt());
        assertEquals(List.of(START + "key 8 of bob@example.com"),
            queue.deadLetters().stream().map(letter -> letter.path("errorMessage").asText()).toList());
        assertEquals(200, http.post("/api/v1/dlq/delete", Map.of("errorContains", "key 8", "dryRun", true)).status());
    }

    @Test
    void changesNothingForBadInput() {
        for (String json : List.of("\"\"", "\"\\u0000\"", "\"\\ud800\"", "[]", "null")) {
            assertEquals(List.of(400, 400), List.of(post("replay", json).status(), post("delete", json).status()), json);
        }
        for (String path : List.of(path("", ""), path("", "\0"), path("", "key").replace("errorContains", "errorcontain"))) {
            assertEquals(400, http.delete(path).status(), path);
        }
        assertEquals(400, http.post("/api/v1/dlq/delete?errorcontains=key", Map.of("queue", queue.name())).status());
        assertEquals(4, queue.deadLetters().size());
    }

    @Test
    void listsTheErrorsOfAReason() {
        JsonNode all = http.get(path("/reasons", "")).json();
        assertEquals(List.of(1, 0), List.of(all.path("distinctReasons").asInt(), all.path("errors").size()));
        JsonNode one = http.get(path("/reasons", "") + "&limit=2&reason=" + all.at("/reasons/0/reason").asText()).json();
        assertEquals(3, one.path("distinctErrors").asInt());
        assertEquals(List.of("2", "1"), one.path("errors").findValuesAsText("count"));
        assertEquals(START + "key 7 of ada@example.com", one.at("/errors/0/example").asText());
    }
}
