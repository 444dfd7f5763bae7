package dev.lockstep.bench;

import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;

/** Pops 100 messages and acks them in one call, for one group or several at once, compared with two functions that move the same cursor. */
final class PopAckComparison implements Comparison {
    private static final int BATCH = 100;
    /** The number of partitions that each connection of the limit uses in turn. */
    private static final int OWN_PARTITIONS = 6;

    private final int groups;
    private final int firstLimitGroup;
    private final List<GroupRotation> readings;

    /**
     * @param groups how many groups read at once
     * @param firstLimitGroup the number of the limit's first group. No other scenario may use it or the ones after it
     */
    PopAckComparison(String name, int groups, int firstLimitGroup) {
        this.groups = groups;
        this.firstLimitGroup = firstLimitGroup;
        this.readings = IntStream.range(0, groups).mapToObj(group -> new GroupRotation(name + "-" + group)).toList();
    }

    @Override
    public String unit() {
        return "messages";
    }

    @Override
    public Worker product(Bench bench, int number) {
        HttpConnection http = bench.http();
        GroupRotation reading = readings.get(number % groups);
        return new Worker() {
            @Override
            public int run() throws Exception {
                GroupRotation.Turn turn = reading.turn();
                PoppedMessages popped = turn.pop(http, BATCH);
                if (popped == null) {
                    reading.drained(turn);
                    return 0;
                }
                http.post("/api/v1/ack/batch", Bodies.acks(popped, turn.group())).expect(200).without("\"success\":false");
                return popped.transactionIds().size();
            }

            @Override
            public void close() throws IOException {
                http.close();
            }
        };
    }

    @Override
    public Worker limit(Bench bench, int number) throws Exception {
        return new SqlWorker(bench.database(), (which, to, round) -> {
            to.setInt(1, firstLimitGroup + number % groups);
            to.setInt(2, number / groups * OWN_PARTITIONS + (int) (round % OWN_PARTITIONS));
            if (which == 0) {
                to.setInt(3, BATCH);
                return BATCH;
            }
            return 0;
        }, "select * from lim.pop(?, ?, ?)", "select lim.ack(?, ?)");
    }
}
