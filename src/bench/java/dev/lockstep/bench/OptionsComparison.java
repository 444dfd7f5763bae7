package dev.lockstep.bench;

import java.nio.charset.StandardCharsets;

/**
 * Pushes, pops and acks on a queue with options, compared with a queue without them.
 *
 * @param options as JSON
 */
record OptionsComparison(String name, String options, int connections) implements Comparison {
    private static final int PARTITIONS = 100;
    private static final String GROUP = "reader";

    @Override
    public String unit() {
        return "rounds";
    }

    @Override
    public String against() {
        return "no options";
    }

    private String plain() {
        return name + "-none";
    }

    @Override
    public void prepare(Bench bench) throws Exception {
        bench.makePartitions(plain(), PARTITIONS);
        bench.makePartitions(name, PARTITIONS);
        try (HttpConnection http = bench.http()) {
            String body = "{\"queue\":\"" + name + "\",\"options\":" + options + "}";
            http.post("/api/v1/configure", body.getBytes(StandardCharsets.UTF_8)).expect(200);
        }
    }

    @Override
    public Worker product(Bench bench, int number) {
        return new PushPopAckWorker(bench, name, GROUP, PARTITIONS, number, connections);
    }

    @Override
    public Worker limit(Bench bench, int number) {
        return new PushPopAckWorker(bench, plain(), GROUP, PARTITIONS, number, connections);
    }
}
