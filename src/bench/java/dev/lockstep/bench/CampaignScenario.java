package dev.lockstep.bench;

import dev.lockstep.testing.TestDatabase;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.jspecify.annotations.NullMarked;

/**
 * 100,000 messages of one queue are due at one instant, and twenty timeouts of another queue in the five seconds after it. The rate is that
 * of the campaign, and the latencies are the lateness of the timeouts. The rows are inserted by SQL, which saves most of the time.
 *
 * @param hasTimers whether they are timers or delayed messages
 */
@NullMarked
record CampaignScenario(boolean hasTimers) implements ByTurns {
    private static final int MESSAGES = 100_000;
    private static final int TIMEOUTS = 20;
    /** The ids of the messages ascend, because one that does not is given a later {@code createdAt}. */
    private static final String ROWS = """
        from (select ?::text as queue, ?::int as turn, ?::timestamptz as due, ?::int as step, ?::int as count) a
        cross join lateral generate_series(0, a.count - 1) n
        cross join lateral (select a.due + n * a.step * interval '1 ms' + sign(a.step) * interval '1 ms' as due_at,
            a.turn || '-' || lpad(n::text, 6, '0') as id,
            (lpad(to_hex(a.turn), 12, '0') || '7000' || to_hex(8 + sign(a.step)::int) || lpad(to_hex(n), 15, '0'))::uuid as message_id) r
        join lockstep.queue q on q.name = a.queue
        """;
    private static final String TIMERS = """
        insert into lockstep.timer (tenant, queue_name, timer_key, partition_name, deliver_at, due_at, transaction_id, message_id, payload,
            created_at, updated_at)
        select q.tenant, q.name, r.id, 'p0', r.due_at, r.due_at, r.id, r.message_id, '1', now(), now()
        """ + ROWS;
    private static final String DELAYED = """
        insert into lockstep.delayed_message (partition_id, due_at, message_id, transaction_id, encrypted, payload, pushed_at)
        select p.id, r.due_at, r.message_id, r.id, false, '1', now()
        """ + ROWS + """
        cross join lateral (select id from lockstep.partition where queue_id = q.id and name = 'p0' offset 0) p""";
    private static final String LATE = """
        select (extract(epoch from m.created_at - ?::timestamptz) * 1e9)::bigint - right(m.transaction_id, 6)::bigint * ? * 1000000 as late
        from lockstep.message m join lockstep.partition p on p.id = m.partition_id join lockstep.queue q on q.id = p.queue_id
        where q.name = ? and starts_with(m.transaction_id, ?)""";
    private static final int STEP_MILLIS = 250;

    @Override
    public String name() {
        return "campaign-" + (hasTimers ? "timers" : "delayed");
    }

    @Override
    public Result result(String against, Totals product, Totals reference) {
        return Result.of(name(), "messages", against, 1, product, reference);
    }

    @Override
    public int turns(BenchOptions options) {
        return 1;
    }

    @Override
    public void prepare(Bench bench) throws IOException {
        prepare(bench, name());
        prepare(bench, orders());
    }

    private String orders() {
        return name() + "-orders";
    }

    @Override
    public Totals turn(Bench bench, boolean isWarmUp) throws Exception {
        TestDatabase database = bench.postgres();
        String orders = orders();
        int messages = isWarmUp ? MESSAGES / 5 : MESSAGES;
        int turn = (int) database.number("select txid_current() % 1000000000");
        String table = hasTimers ? "lockstep.timer" : "lockstep.delayed_message";
        database.execute("vacuum " + table);
        String due = database.text("select (clock_timestamp() + ? * interval '1 ms')::text", 2000 + messages / 16);
        database.execute(hasTimers ? TIMERS : DELAYED, name(), turn, due, 0, messages);
        database.execute(hasTimers ? TIMERS : DELAYED, orders, turn, due, STEP_MILLIS, TIMEOUTS);
        if (database.number("select count(*) where clock_timestamp() > ?::timestamptz", due) > 0) {
            throw new IllegalStateException("the campaign was due before it was stored");
        }
        // other scenarios leave rows in the table
        String waiting = "select count(*) from (select from " + table + " where starts_with(transaction_id, ?) limit 1) one";
        Usage before = bench.usage();
        Awaitility.await().atMost(Duration.ofMinutes(10)).pollInterval(Duration.ofMillis(500))
            .until(() -> database.number(waiting, turn + "-") == 0);
        Usage used = bench.usage().minus(before);

        String campaign = "from (" + LATE + ") campaign";
        List<String> timeouts = database.texts(LATE, due, STEP_MILLIS, orders, turn + "-");
        if (timeouts.size() != TIMEOUTS || database.number("select count(*) " + campaign, due, 0, name(), turn + "-") != messages) {
            throw new IllegalStateException("not all messages have come exactly once");
        }
        Latencies lateness = new Latencies();
        timeouts.forEach(late -> lateness.add(Long.parseLong(late)));
        double seconds = database.number("select max(late) " + campaign, due, 0, name(), turn + "-") / 1e9;
        return new Totals(messages, messages, seconds, lateness, used);
    }

    private void prepare(Bench bench, String queue) throws IOException {
        bench.makePartitions(queue, 1);
        if (!hasTimers) {
            bench.postgres().execute(
                "update lockstep.partition set has_delayed = true where queue_id = (select id from lockstep.queue where name = ?)", queue);
        }
    }
}
