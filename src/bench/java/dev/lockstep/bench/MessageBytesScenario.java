package dev.lockstep.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.bench.Scenario.Needs;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** How much the table of messages and its indexes grow for each message that has no headers, and the default transactionId. */
@NullMarked
record MessageBytesScenario(String name) implements Scenario {
    private static final int PAYLOAD_BYTES = 100;
    private static final int PARTITIONS = 100;
    private static final int PER_CALL = 1000;
    private static final String TABLE = "select pg_table_size('lockstep.message')";
    private static final String INDEXES = "select pg_indexes_size('lockstep.message')";

    @Override
    public Needs needs() {
        return Needs.UNUSED_SERVER;
    }

    @Override
    public Result measure(Bench bench) throws Exception {
        int messages = 50_000;
        Broker broker = new Broker(Http.to(bench.httpPort()));
        String withoutQuotes = "x".repeat(PAYLOAD_BYTES - 2);
        long tableBefore = bench.postgres().number(TABLE);
        long indexesBefore = bench.postgres().number(INDEXES);
        Usage before = bench.usage();
        for (int pushed = 0; pushed < messages; pushed += PER_CALL) {
            assertEquals(201, broker.push(IntStream.range(0, PER_CALL)
                .mapToObj(i -> Broker.item(name, "p" + i % PARTITIONS, null, withoutQuotes)).toList()).status());
        }
        Totals stored = new Totals(messages, messages, 0, new Latencies(), bench.usage().minus(before));
        long table = (bench.postgres().number(TABLE) - tableBefore) / messages;
        long indexes = (bench.postgres().number(INDEXES) - indexesBefore) / messages;
        return Result.of(name, "messages", "nothing", 1, stored, Totals.none())
            .withNote((table + indexes) + " bytes for a payload of " + PAYLOAD_BYTES + ", of which " + indexes + " are in indexes");
    }
}
