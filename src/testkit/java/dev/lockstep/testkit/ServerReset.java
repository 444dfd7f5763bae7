package dev.lockstep.testkit;

import static dev.lockstep.testkit.TestedLockstep.LIST_PAGE;
import static dev.lockstep.testkit.TestedLockstep.encoded;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** Deletes the data of earlier tests through the HTTP API, so that the server's caches follow. */
@NullMarked
record ServerReset(TestedLockstep server) {
    private static final String QUEUES = "/api/v1/resources/queues";

    void resetAll() {
        cancelTimers("");
        List<String> queues = new ArrayList<>();
        drain(() -> server.get(QUEUES + "?stats=lanes&limit=" + LIST_PAGE + "&offset=" + queues.size()).path("queues"),
            queue -> queues.add(queue.path("name").asText()));
        queues.forEach(this::recreate);
        server.get("/api/v1/resources/kv/namespaces").path("namespaces").forEach(row -> deleteKeys(row.path("namespace").asText()));
    }

    void resetQueue(String queue) {
        if (queue.isBlank()) {
            throw new IllegalArgumentException("the queue needs a name");
        }
        cancelTimers("&queue=" + encoded(queue));
        recreate(queue);
    }

    /** After a purge, the next test's messages would still be duplicates if they had the same transactionIds. */
    private void recreate(String queue) {
        String path = QUEUES + "/" + encoded(queue);
        if (server.get(path + "?limit=1") instanceof ObjectNode stored && stored.has("options")) {
            server.send("DELETE", "/api/v1/archive?queue=" + encoded(queue), null);
            server.send("DELETE", path, null);
            server.send("POST", "/api/v1/configure", stored.retain("options", "namespace", "task").put("queue", queue));
        }
    }

    private void cancelTimers(String filter) {
        drain(() -> server.get("/api/v1/timers?limit=" + LIST_PAGE + filter).path("rows"), timer -> server.send("POST", "/api/v1/timers",
            List.of(Map.of("op", "cancel", "queue", timer.path("queue"), "timerKey", timer.path("timerKey")))));
    }

    private void deleteKeys(String namespace) {
        Map<String, Object> page = Map.of("namespace", namespace, "keysOnly", true, "includeExpired", false, "limit", LIST_PAGE);
        drain(() -> server.send("POST", "/api/v1/resources/kv/list", page).path("rows"),
            row -> server.send("POST", "/api/v1/kv", List.of(Map.of("op", "delete", "ns", namespace, "key", row.path("key")))));
    }

    private static void drain(Supplier<JsonNode> nextPage, Consumer<JsonNode> action) {
        for (JsonNode page = nextPage.get(); !page.isEmpty(); page = nextPage.get()) {
            page.forEach(action);
        }
    }
}
