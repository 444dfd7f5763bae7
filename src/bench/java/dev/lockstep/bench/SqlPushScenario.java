package dev.lockstep.bench;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;

/** Transactions that insert a row and push in SQL to one partition, beside the same without the push. Each commit takes 3 ms longer. */
final class SqlPushScenario implements Scenario, Comparison {
    private static final int PUSHERS = 16;
    private static final String INSERT = "insert into sql_order (pad) values ('" + Bodies.PAD + "')";

    private SqlQueue queue;

    @Override
    public String name() {
        return "sql-push";
    }

    @Override
    public boolean inShortMode() {
        return false;
    }

    @Override
    public Result measure(Bench bench) throws Exception {
        queue = SqlQueue.create(bench, name());
        bench.execute("create table sql_order (id bigserial primary key, pad text not null)");
        bench.delayCommits(Duration.ofMillis(3));
        try {
            return new ClosedLoop(name(), false, PUSHERS, this).measure(bench);
        } finally {
            bench.delayCommits(bench.options().commitDelay());
        }
    }

    @Override
    public String unit() {
        return "transactions";
    }

    @Override
    public String against() {
        return "no push";
    }

    @Override
    public Worker product(Bench bench, int number) throws SQLException {
        return transaction(bench, INSERT, "select " + queue.push(), "commit");
    }

    @Override
    public Worker limit(Bench bench, int number) throws SQLException {
        return transaction(bench, INSERT, "commit");
    }

    private static Worker transaction(Bench bench, String... statements) throws SQLException {
        Connection connection = bench.database();
        connection.setAutoCommit(false);
        return new SqlWorker(connection, (statement, to, round) -> statement == 0 ? 1 : 0, statements);
    }
}
