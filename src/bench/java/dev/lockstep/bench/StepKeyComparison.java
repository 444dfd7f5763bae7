package dev.lockstep.bench;

/** Pops and steps with an {@code Idempotency-Key}, compared with the same without one. */
final class StepKeyComparison implements Comparison {
    private final StepComparison keyed;
    private final StepComparison plain;

    StepKeyComparison(String name) {
        this.keyed = new StepComparison(name, 1, false, false, 0);
        this.plain = new StepComparison(name + "-none", 1, false, false, 0);
    }

    @Override
    public String unit() {
        return "steps";
    }

    @Override
    public String against() {
        return "without a key";
    }

    @Override
    public void prepare(Bench bench) throws Exception {
        keyed.prepare(bench);
        plain.prepare(bench);
    }

    @Override
    public Worker product(Bench bench, int number) {
        return keyed.product(bench.http().withKeys());
    }

    @Override
    public Worker limit(Bench bench, int number) {
        return plain.product(bench, number);
    }
}
