package dev.lockstep.bench;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** A scenario whose only reference is another build. The two take turns, after one that warms each of them up. */
@NullMarked
interface ByTurns extends Scenario {
    /** @param number 0 for the warm-up */
    Totals turn(Bench bench, int number) throws Exception;

    Result result(String against, Totals product, Totals reference);

    @Override
    default Needs needs() {
        return Needs.SERVER;
    }

    @Override
    default Result measure(Bench bench) throws Exception {
        return result("none", measureAll(List.of(bench)).get(0), Totals.none());
    }

    default Result measureBeside(Bench own, Bench baseline) throws Exception {
        List<Totals> sides = measureAll(List.of(own, baseline));
        return result("baseline", sides.get(0), sides.get(1));
    }

    private List<Totals> measureAll(List<Bench> builds) throws Exception {
        List<Totals> totals = new ArrayList<>();
        for (Bench build : builds) {
            turn(build, 0);
            totals.add(Totals.none());
        }
        for (int number = 1; number <= builds.get(0).options().slices(); number++) {
            for (int i = 0; i < builds.size(); i++) {
                int side = (i + number) % builds.size();
                totals.set(side, totals.get(side).plus(turn(builds.get(side), number)));
            }
        }
        return totals;
    }
}
