package dev.lockstep.bench;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** A scenario whose only reference is another build. The two take turns. */
@NullMarked
interface ByTurns extends Scenario {
    default void prepare(Bench bench) throws Exception {
    }

    Totals turn(Bench bench, boolean isWarmUp) throws Exception;

    default int turns(BenchOptions options) {
        return options.slices();
    }

    Result result(String against, Totals product, Totals reference);

    @Override
    default Result measure(Bench bench) throws Exception {
        return result("none", measureAll(List.of(bench)).get(0), Totals.none());
    }

    @Override
    default Result measureBeside(Bench own, Bench baseline) throws Exception {
        List<Totals> sides = measureAll(List.of(own, baseline));
        return result("baseline", sides.get(0), sides.get(1));
    }

    private List<Totals> measureAll(List<Bench> builds) throws Exception {
        List<Totals> totals = new ArrayList<>();
        for (Bench build : builds) {
            prepare(build);
            WarmUp.run(build, name(), length -> turn(build, true));
            totals.add(Totals.none());
        }
        for (int number = 1; number <= turns(builds.get(0).options()); number++) {
            for (int i = 0; i < builds.size(); i++) {
                int side = (i + number) % builds.size();
                totals.set(side, totals.get(side).plus(turn(builds.get(side), false)));
            }
        }
        return totals;
    }
}
