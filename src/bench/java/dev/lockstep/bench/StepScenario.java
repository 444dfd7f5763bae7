package dev.lockstep.bench;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The steps of the Java client beside Kafka's transactions, by turns. The broker counts as the server of Kafka's side.
 *
 * @param isLatency whether its turns time single messages, so that their rate means nothing
 */
@NullMarked
record StepScenario(String name, StepLoad load, StepTurns.Kind kind, boolean isLatency) implements Scenario {
    static final String KAFKA = "Kafka's transactions";

    static List<StepScenario> all() {
        return List.of(new StepScenario("step-1", StepLoad.SINGLE, StepTurns::backlog, false),
            new StepScenario("step-10", StepLoad.LISTS, StepTurns::backlog, false),
            new StepScenario("step-keys", StepLoad.WITH_KEYS, StepTurns::backlog, false),
            new StepScenario("step-commit", StepLoad.SINGLE, StepTurns::commits, true),
            new StepScenario("step-read", StepLoad.SINGLE, StepTurns::reads, true));
    }

    @Override
    public Needs needs() {
        return Needs.SERVER_AND_KAFKA;
    }

    @Override
    public Result measure(Bench bench) throws Exception {
        Steps.Peer kafka = SharedKafka.started();
        try (Steps steps = new ClientSteps(bench, load); Steps transactions = kafka.open(load)) {
            StepTurns own = warm(bench, name, steps);
            StepTurns others = warm(bench.withServer(kafka.pid()), KAFKA, transactions);
            Totals products = Totals.none();
            Totals peers = Totals.none();
            for (int i = 0; i < bench.options().slices(); i++) {
                products = products.plus(kind.take(own, bench.options().slice()));
                peers = peers.plus(kind.take(others, bench.options().slice()));
            }
            own.check();
            others.check();
            Result result = Result.of(name, "messages", KAFKA, isLatency ? 1 : StepLoad.WORKERS, products, peers);
            return isLatency ? result.withoutRatio() : result;
        }
    }

    /** Single messages are too few to get their code compiled, so backlogs come first. */
    private StepTurns warm(Bench bench, String side, Steps steps) throws Exception {
        StepTurns turns = new StepTurns(bench, steps, load);
        WarmUp.run(bench, side, turns::backlog);
        if (isLatency) {
            WarmUp.run(bench, side + " with single messages", length -> kind.take(turns, length));
        }
        return turns;
    }
}
