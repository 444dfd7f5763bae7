package dev.lockstep.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.model.History.Consumers;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.testing.Tier;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Runs the histories of some seeds side by side, and describes those that fail. docs/contributing.md has the properties. */
final class Histories {
    static final boolean LONG = Boolean.getBoolean("model.long");
    private static final Long SEED = Long.getLong("model.seed");
    static final int STEPS = Integer.getInteger("model.steps", LONG ? 200 : 80);
    private static final boolean SHRINKS = Boolean.getBoolean("model.shrink");
    private static final int SEEDS_OF_POPS = Tier.repeats() ? 24 : 12;
    private static final int SEEDS_OF_OTHERS = Tier.repeats() ? 6 : 4;
    static final int AT_ONCE = 6;

    private Histories() {}

    /**
     * @param withFunctions whether handlers use the database's functions
     * @param withRights whether the server asks for tokens, and has rights per queue
     */
    static void compare(Consumers consumers, boolean withFunctions, boolean withRights) throws InterruptedException, ExecutionException {
        long deadlocks = TestDatabase.deadlocksOfTestServer();
        List<String> failures = failures(consumers, withFunctions, withRights);
        failures.forEach(System.out::println);
        assertTrue(failures.isEmpty(), () -> failures.size() + " histories disagree, and the output has them all. The shortest is "
            + failures.stream().min(Comparator.comparingInt(String::length)).orElseThrow());
        // a retry hides them from the histories
        assertEquals(deadlocks, TestDatabase.deadlocksOfTestServer(), "deadlocks; the log of PostgreSQL has their statements");
    }

    private static List<String> failures(Consumers consumers, boolean withFunctions, boolean withRights)
            throws InterruptedException, ExecutionException {
        int usual = consumers == Consumers.POPS && !withRights ? SEEDS_OF_POPS : SEEDS_OF_OTHERS;
        Function<String, Wire> wire = queue -> Wire.toTestServer(queue, withRights);
        List<Callable<Optional<String>>> runs = seeds(usual)
            .<Callable<Optional<String>>>mapToObj(seed -> () -> failure(seed, STEPS, consumers, wire)).toList();
        ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE);
        useFunctions(withFunctions);
        try {
            List<String> failures = new ArrayList<>();
            for (Future<Optional<String>> run : threads.invokeAll(runs)) {
                run.get().ifPresent(failures::add);
            }
            return failures;
        } finally {
            threads.shutdown();
            useFunctions(true);
        }
    }

    static LongStream seeds(int usual) {
        long first = SEED == null ? 1 : SEED;
        return LongStream.range(first, first + Integer.getInteger("model.seeds", SEED != null ? 1 : LONG ? 200 : usual));
    }

    private static void useFunctions(boolean on) {
        String answer = Http.ofTestServer().post(InsideServer.PATH + "functions", Map.of("on", on)).text();
        Judge.require(answer.equals(Boolean.toString(on)), "the functions cannot be switched: %s", answer);
    }

    static Optional<String> failure(long seed, int length, Consumers consumers, Function<String, Wire> wire) throws SQLException {
        List<Integer> steps = IntStream.rangeClosed(1, length).boxed().toList();
        Optional<String> failure = failure(seed, consumers, wire, steps);
        for (int cut = length / 2; SHRINKS && failure.isPresent() && cut > 0; cut /= 2) {
            for (int end = steps.size(); end > 0; end -= cut) {
                List<Integer> fewer = new ArrayList<>(steps);
                fewer.subList(Math.max(0, end - cut), end).clear();
                Optional<String> shorter = failure(seed, consumers, wire, fewer);
                if (shorter.isPresent()) {
                    steps = fewer;
                    failure = shorter;
                }
            }
        }
        return failure.map(text -> "-Dmodel.seed=%d -Dmodel.steps=%d with %s, %s".formatted(seed, length, consumers, text));
    }

    private static Optional<String> failure(long seed, Consumers consumers, Function<String, Wire> wire, List<Integer> steps)
            throws SQLException {
        try (ServedQueue queue = new ServedQueue(wire)) {
            History history = new History(queue, seed, consumers);
            try {
                history.run(steps);
                queue.remove();
                return Optional.empty();
            } catch (RuntimeException e) {
                if (!(e instanceof Judge.Disagreement)) {
                    e.printStackTrace();
                }
                return Optional.of("on the queue %s:%n%s%nBut: %s%n".formatted(queue.name, history,
                    e instanceof Judge.Disagreement ? e.getMessage() : e));
            }
        }
    }
}
