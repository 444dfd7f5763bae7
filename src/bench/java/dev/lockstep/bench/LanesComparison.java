package dev.lockstep.bench;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Calls that store one message each, while a trigger makes that take 20 ms. The other side is one connection that only sleeps as long,
 * so the ratio is the number of connections that the calls keep busy. The sleep stands for work on processors that the machine may lack.
 */
@NullMarked
record LanesComparison(Comparison calls) implements Comparison {
    private static final String SLEEP = "pg_sleep(0.020)";

    @Override
    public String unit() {
        return calls.unit();
    }

    @Override
    public String against() {
        return "one connection";
    }

    @Override
    public void prepare(Bench bench) throws Exception {
        calls.prepare(bench);
        bench.execute("""
            create or replace function public.slow() returns trigger language plpgsql as 'begin perform %s; return null; end';
            create or replace trigger slow after insert on lockstep.message for each row execute function public.slow()"""
            .formatted(SLEEP));
    }

    @Override
    public Worker product(Bench bench, int number) throws Exception {
        return calls.product(bench, number);
    }

    @Override
    public @Nullable Worker limit(Bench bench, int number) throws Exception {
        return number > 0 ? null : new SqlWorker(bench.database(), (which, to, round) -> 1, "select " + SLEEP);
    }
}
