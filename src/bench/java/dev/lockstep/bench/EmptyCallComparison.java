package dev.lockstep.bench;

/** A call without effect, compared with a statement without effect. Shows the maximum rate of the load generator. */
final class EmptyCallComparison implements Comparison {

    @Override
    public String unit() {
        return "calls";
    }

    @Override
    public Worker product(Bench bench, int number) {
        HttpConnection http = bench.http();
        return () -> {
            http.get("/api/v1/me").expect(200);
            return 1;
        };
    }

    @Override
    public Worker limit(Bench bench, int number) throws Exception {
        return new SqlWorker(bench.database(), (which, to, round) -> 1, "select 1");
    }
}
