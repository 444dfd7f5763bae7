package dev.lockstep.bench;

import java.io.IOException;
import java.sql.Connection;

/**
 * Pushes several messages per call, compared with one insert of the same rows. Each call pushes to one of its connection's own
 * partitions.
 *
 * @param queue the queue
 * @param perCall messages per call
 * @param connections the number of connections
 */
record PushComparison(String queue, int perCall, int connections) implements Comparison {
    private static final int PARTITIONS = 128;
    private static final String MANY = "select lim.push(?, ?, ?, ?)";

    @Override
    public String unit() {
        return "messages";
    }

    @Override
    public void prepare(Bench bench) throws Exception {
        bench.makePartitions(queue, PARTITIONS);
    }

    @Override
    public Worker product(Bench bench, int number) {
        HttpConnection http = bench.http();
        String prefix = number + "-";
        long[] round = new long[1];
        return new Worker() {
            @Override
            public int run() throws Exception {
                long n = round[0]++;
                byte[] body = Bodies.push(queue, "p" + partition(number, n), prefix, n * perCall, perCall);
                http.post("/api/v1/push", body).expect(201).without("\"status\":\"error\"").without("\"status\":\"duplicate\"");
                return perCall;
            }

            @Override
            public void close() throws IOException {
                http.close();
            }
        };
    }

    private long partition(int number, long round) {
        return number + connections * (round % Math.max(1, PARTITIONS / connections));
    }

    @Override
    public Worker limit(Bench bench, int number) throws Exception {
        Connection connection = bench.database();
        // no other scenario inserts into these partitions
        long base = (long) queue.hashCode() * PARTITIONS;
        return new SqlWorker(connection, (which, to, round) -> {
            long first = round * perCall;
            to.setLong(1, base + partition(number, round));
            to.setLong(2, first);
            String[] ids = new String[perCall];
            String[] payloads = new String[perCall];
            for (int i = 0; i < perCall; i++) {
                ids[i] = number + "-" + (first + i);
                payloads[i] = payload(first + i);
            }
            to.setArray(3, connection.createArrayOf("text", ids));
            to.setArray(4, connection.createArrayOf("text", payloads));
            return perCall;
        }, MANY);
    }

    private static String payload(long number) {
        return "{\"n\":" + number + ",\"pad\":\"" + Bodies.PAD + "\"}";
    }
}
