package dev.lockstep.bench;

/** Pushes, pops and acks on many partitions, all of which have been read to the end, compared with ten partitions. */
record ManyPartitionsComparison(int connections) implements Comparison {
    private static final int FEW = 10;
    private static final String MANY_QUEUE = "partitions-many";
    private static final String FEW_QUEUE = "partitions-few";
    private static final String GROUP = "reader";

    @Override
    public String unit() {
        return "rounds";
    }

    @Override
    public String against() {
        return "10 partitions";
    }

    @Override
    public void prepare(Bench bench) throws Exception {
        fill(bench, FEW_QUEUE, FEW);
        fill(bench, MANY_QUEUE, bench.options().partitions());
        bench.execute("analyze");
    }

    /** Creates the partitions, and reads each of them to its end. */
    private static void fill(Bench bench, String queue, int partitions) throws Exception {
        bench.makePartitions(queue, partitions);
        String pop = "/api/v1/pop/queue/" + queue + "?subscriptionMode=all&autoAck=true&partitions=64&batch=1000&consumerGroup=" + GROUP;
        try (HttpConnection http = bench.http()) {
            while (http.get(pop).status() == 200) {
                continue; // until no messages are left
            }
        }
    }

    @Override
    public Worker product(Bench bench, int number) {
        return new PushPopAckWorker(bench, MANY_QUEUE, GROUP, bench.options().partitions(), number, connections);
    }

    @Override
    public Worker limit(Bench bench, int number) {
        return new PushPopAckWorker(bench, FEW_QUEUE, GROUP, FEW, number, connections);
    }
}
