package dev.lockstep.bench;

/** Steps that also pop the next message, compared with workers that pop it by a second call. */
final class StepPopComparison implements Comparison {
    private static final String NAME = "step-pop";

    private final StepComparison step = new StepComparison(NAME, 1, false, true, 0);
    private final StepComparison twoCalls = new StepComparison(NAME + "-two-calls", 1, false, false, 0);

    @Override
    public String unit() {
        return "steps";
    }

    @Override
    public String against() {
        return "two calls";
    }

    @Override
    public void prepare(Bench bench) throws Exception {
        step.prepare(bench);
        twoCalls.prepare(bench);
    }

    @Override
    public Worker product(Bench bench, int number) {
        return step.product(bench, number);
    }

    @Override
    public Worker limit(Bench bench, int number) {
        return twoCalls.product(bench, number);
    }
}
