package dev.lockstep.bench;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.NullMarked;

/**
 * Cancels wrong jobs among right ones by a filter. The rates are those of another queue, during the cancellation and before it. The note
 * has the speed of the cancellation.
 *
 * @param isOrdered whether every ten jobs have an ordered partition, or all are in a work queue
 */
@NullMarked
record CancelScenario(String name, boolean isOrdered) implements Scenario {
    private static final int WRONG = Integer.getInteger("bench.cancelled", 100_000);
    /** Of ten jobs, so many are wrong. */
    private static final int WRONG_OF_TEN = 8;
    private static final int PUSHED_AT_ONCE = 1000;
    private static final int WARM_UP_PART = 20;
    private static final int WORKERS = 4;
    private static final Duration SHORT_SLICE = Duration.ofMillis(250);
    private static final ObjectMapper JSON = new ObjectMapper();

    private record Cancellation(Totals pages, Totals others) {
    }

    @Override
    public Result measure(Bench bench) throws Exception {
        List<Worker> others = new ArrayList<>();
        for (int i = 0; i < WORKERS; i++) {
            others.add(new PushPopAckWorker(bench, name + "-other", "reader", 100, i, WORKERS));
        }
        try {
            WarmUp.run(bench, name, length -> cancelBeside(bench, others, fill(bench, WRONG / WARM_UP_PART)));
            return measure(bench, others);
        } finally {
            for (Worker worker : others) {
                worker.close();
            }
        }
    }

    private Result measure(Bench bench, List<Worker> others) throws Exception {
        String queue = fill(bench, WRONG);
        Usage before = bench.usage();
        Totals alone = Load.closedLoop(others, bench.options().slice().multipliedBy(bench.options().slices()))
            .using(bench.usage().minus(before));
        Cancellation cancellation = cancelBeside(bench, others, queue);
        Totals pages = cancellation.pages();
        if (pages.items() != WRONG) {
            throw new IllegalStateException(pages.items() + " jobs were cancelled");
        }
        return Result.of(name, "jobs of another queue", "no cancellation", WORKERS, cancellation.others(), alone)
            .withNote(String.format(Locale.ROOT, "%,d cancellations in %.1f s; the longest page took %.0f ms", WRONG, pages.seconds(),
                pages.latencies().percentileMillis(1)));
    }

    private static Cancellation cancelBeside(Bench bench, List<Worker> others, String queue) throws Exception {
        Usage before = bench.usage();
        FutureTask<Totals> walk = new FutureTask<>(() -> cancel(bench, queue));
        new Thread(walk).start();
        Totals beside = Totals.none();
        while (!walk.isDone()) {
            beside = beside.plus(Load.closedLoop(others, SHORT_SLICE));
        }
        return new Cancellation(walk.get(), beside.using(bench.usage().minus(before)));
    }

    /** Returns a new queue with a group, and a backlog that has so many wrong jobs. */
    private String fill(Bench bench, int wrong) throws IOException {
        String queue = name + "-" + UUID.randomUUID();
        int jobs = wrong / WRONG_OF_TEN * 10;
        try (HttpConnection http = bench.http()) {
            http.post("/api/v1/configure", Bodies.object(json -> {
                json.writeStringField("queue", queue);
                json.writeObjectFieldStart("options");
                json.writeBooleanField("ordered", isOrdered);
                json.writeEndObject();
            })).expect(200);
            http.get("/api/v1/pop/queue/" + queue + "?subscriptionMode=all&consumerGroup=reader").expect(204);
            for (int first = 0; first < jobs; first += PUSHED_AT_ONCE) {
                http.post("/api/v1/push", push(queue, first, Math.min(jobs, first + PUSHED_AT_ONCE))).expect(201);
            }
        }
        return queue;
    }

    private byte[] push(String queue, int first, int end) throws IOException {
        return Bodies.object(json -> {
            json.writeArrayFieldStart("items");
            for (int n = first; n < end; n++) {
                Bodies.item(json, queue, isOrdered ? "p" + n / 10 : "Default", "j" + n, n % 10);
            }
            json.writeEndArray();
        });
    }

    private static Totals cancel(Bench bench, String queue) throws IOException {
        Totals pages = Totals.none();
        try (HttpConnection http = bench.http()) {
            JsonNode page = JSON.missingNode();
            do {
                String after = page.path("next").textValue();
                long start = System.nanoTime();
                page = JSON.readTree(http.post("/api/v1/resources/queues/" + queue + "/cancel-jobs", Bodies.object(json -> {
                    json.writeStringField("where", "data.n < " + WRONG_OF_TEN);
                    json.writeStringField("after", after);
                })).expect(200).body());
                long nanos = System.nanoTime() - start;
                Latencies took = new Latencies();
                took.add(nanos);
                pages = pages.plus(new Totals(1, page.path("cancelled").asLong(), nanos / 1e9, took, Usage.NONE));
            } while (page.has("next"));
        }
        return pages;
    }
}
