package dev.lockstep.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.jobs.TestJobs;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.ServerProcess;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.testing.TestQueue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** An import of jobs with a low priority, which grows and is worked on in each stage of an upgrade. */
final class BulkImport {
    private static final String QUEUE = "bulk-import";
    private static final int JOBS_OF_A_STAGE = 6000;

    private final TestDatabase database;
    private final List<String> pushed = new ArrayList<>();
    private final List<String> delivered = new ArrayList<>();

    BulkImport(ServerProcess node, TestDatabase database) {
        this.database = database;
        on(node).configure("ordered", false);
    }

    void work(ServerProcess first, ServerProcess second) {
        List<String> jobs = IntStream.range(pushed.size(), pushed.size() + JOBS_OF_A_STAGE).mapToObj(Integer::toString).toList();
        pushed.addAll(jobs);
        String usual = "usual-" + pushed.size();
        String urgent = "urgent-" + pushed.size();
        on(first).push(Map.of("priority", 1), jobs.toArray(String[]::new)).push(usual).push(Map.of("priority", 9), urgent);

        assertEquals(List.of(urgent), pop(first, 1));
        assertEquals(List.of(usual), pop(second, 1));
        for (ServerProcess node : List.of(first, second)) {
            delivered.addAll(pop(node, 100));
            assertEquals(pushed.size() - delivered.size(),
                node.http().get("/api/v1/resources/queues/" + QUEUE + "/depth?group=g").json().get("pending").asInt());
        }
    }

    boolean hasMarks() {
        return database.number("select count(marks) from lockstep.cursor") > 0;
    }

    void assertFinishes(ServerProcess node) {
        delivered.addAll(on(node).rest("g", "batch=1000"));
        assertEquals(pushed, delivered);
    }

    private static List<String> pop(ServerProcess node, int batch) {
        return TestQueue.payloads(on(node).pop("g", "autoAck=true&wait=true&timeout=30000&batch=" + batch));
    }

    private static TestJobs on(ServerProcess node) {
        return new TestJobs(new Broker(node.http()), QUEUE);
    }
}
