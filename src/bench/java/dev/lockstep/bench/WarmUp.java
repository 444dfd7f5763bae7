package dev.lockstep.bench;

import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Repeats some work until the JIT compilers of the server and of this JVM have little left to do. They never stop altogether. */
@NullMarked
final class WarmUp {
    /** The highest {@link Usage#compilerShare} at which a measurement counts as quiet. */
    static final double QUIET = 0.05;
    /** A warm-up aims lower, and for several turns in a row, because compilers work in bursts. */
    private static final double AIM = 0.03;
    private static final int QUIET_TURNS = 2;
    /** What is left of the reserve, by server. */
    private static final Map<Long, Duration> RESERVES = new HashMap<>();

    interface Work {
        void runFor(Duration length) throws Exception;
    }

    private WarmUp() {
    }

    static void run(Bench bench, String side, Work work) throws Exception {
        run(bench, side, List.of(work));
    }

    /**
     * Several works take turns, because they share code, and each drops out once it is quiet. Gives up after their own times and half of
     * the remaining reserve, so that later warm-ups get some too.
     */
    static void run(Bench bench, String side, List<Work> works) throws Exception {
        BenchOptions options = bench.options();
        Duration reserve = RESERVES.getOrDefault(bench.serverPid(), options.warmUpReserve());
        Duration own = options.warmUp().multipliedBy(works.size());
        Duration longest = own.plus(reserve.dividedBy(2));
        long start = System.nanoTime();
        int[] quietTurns = new int[works.size()];
        double share;
        Duration taken;
        do {
            Compilers.raisePriority(bench.serverPid());
            share = 0;
            for (int i = 0; i < works.size(); i++) {
                if (quietTurns[i] < QUIET_TURNS) {
                    double ofTurn = compilerShare(bench, works.get(i));
                    quietTurns[i] = ofTurn <= AIM ? quietTurns[i] + 1 : 0;
                    share = Math.max(share, ofTurn);
                }
            }
            taken = Duration.ofNanos(System.nanoTime() - start);
        } while (Arrays.stream(quietTurns).anyMatch(turns -> turns < QUIET_TURNS) && taken.compareTo(longest) < 0);
        Duration left = Collections.max(List.of(Duration.ZERO, reserve.plus(own).minus(taken)));
        RESERVES.put(bench.serverPid(), left);
        System.out.printf(Locale.ROOT, "Warmed up %s for %d s. The compilers had %.0f %% of the last turn. The reserve is %d s%n",
            side, taken.toSeconds(), 100 * share, left.toSeconds());
    }

    private static double compilerShare(Bench bench, Work work) throws Exception {
        Usage before = bench.usage();
        work.runFor(bench.options().slice());
        return bench.usage().minus(before).compilerShare();
    }
}
