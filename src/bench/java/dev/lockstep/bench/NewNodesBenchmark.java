package dev.lockstep.bench;

import dev.lockstep.bench.jobs.JobHandlers;
import dev.lockstep.bench.shop.Article;
import dev.lockstep.testing.LockstepArchive;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * How fast new nodes are in their first {@code bench.node-s} seconds of full load: {@code mvn -Pbench verify -Dit.test=NewNodesBenchmark}.
 * There is a node of {@code bench.baseline}, one of this build, and one more for each set in {@code bench.jvm-options}. Semicolons separate
 * the sets. Unlike the scenarios of {@link Benchmark}, these share no server and have no warm-up.
 */
@NullMarked
class NewNodesBenchmark {
    private static final Path FOLDER = Path.of(System.getProperty("test.build.directory"), "bench");

    private record Candidate(String name, Path checkout, List<String> words) {}

    /** Prepares a node's queues, and returns the work of a turn. */
    private interface Workload {
        Callable<Totals> prepare(Bench bench) throws Exception;
    }

    private final BenchOptions options = BenchOptions.of(System::getProperty);
    private final int seconds = Integer.parseUnsignedInt(System.getProperty("bench.node-s", "180"));
    private final List<Candidate> candidates = candidates();
    private final List<NewNode> nodes = new ArrayList<>();
    private final List<Worker> connections = new ArrayList<>();

    @Test
    void http() throws Exception {
        launch(war -> war);
        measure("http", bench -> {
            bench.fillSource(500);
            Comparison steps = new StepComparison("new-node", 1, false, false, 0);
            steps.prepare(bench);
            List<Worker> workers = new ArrayList<>();
            for (int i = 0; i < Jobs.AT_ONCE; i++) {
                workers.add(steps.product(bench, i));
            }
            connections.addAll(workers);
            return () -> turn(bench, workers);
        });
    }

    @Test
    void handlers() throws Exception {
        List<JobTurns> all = new ArrayList<>();
        launch(war -> LockstepArchive.fileWith(war, JobHandlers.class.getPackageName()), "LOCKSTEP_POOL_MAX=150");
        measure("handlers", bench -> {
            JobTurns jobs = new JobTurns(bench, new HandlerJobs(bench, "jobs_ordered", Bench.SOURCE_PARTITIONS));
            all.add(jobs);
            return () -> jobs.turn(options.slice());
        });
        all.forEach(JobTurns::check);
    }

    /** One connection leaves a core to the compilers, so the nodes are soon warm. */
    @Test
    void application() throws Exception {
        String order = """
            {"id": 4711, "address": {"name": "Ada Lovelace", "street": "12 St James's Square", "city": "London"}, "lines": [
            {"article": "punched cards", "count": 500, "price": 19.90}, {"article": "brass gear", "count": 3, "price": 7.25}]}""";
        byte[] orders = Collections.nCopies(200, order).toString().getBytes(StandardCharsets.UTF_8);
        launch(war -> LockstepArchive.fileWith(war, Article.class.getPackageName()));
        measure("jpa", bench -> {
            bench.execute(Article.TABLE);
            return callsOfShop(bench, "GET", new byte[0]);
        });
        measure("json", bench -> callsOfShop(bench, "POST", orders));
    }

    private Callable<Totals> callsOfShop(Bench bench, String method, byte[] body) {
        return () -> {
            try (HttpConnection http = bench.http()) {
                return turn(bench, List.of(() -> {
                    http.send(method, "/shop", body);
                    http.receive().expect(200);
                    return 1;
                }));
            }
        };
    }

    private Totals turn(Bench bench, List<Worker> workers) throws Exception {
        Usage before = bench.usage();
        return Load.closedLoop(workers, options.slice()).using(bench.usage().minus(before));
    }

    @AfterEach
    void stop() throws Exception {
        nodes.forEach(NewNode::close);
        for (Worker connection : connections) {
            connection.close();
        }
    }

    /** The first one is the reference. */
    private static List<Candidate> candidates() {
        List<Candidate> candidates = new ArrayList<>();
        String baseline = System.getProperty("bench.baseline", "");
        if (!baseline.isEmpty()) {
            candidates.add(new Candidate("baseline", Path.of(baseline), List.of()));
        }
        Path own = Path.of(System.getProperty("test.project.directory"));
        candidates.add(new Candidate("this build", own, List.of()));
        Stream.of(System.getProperty("bench.jvm-options", "").split(";", -1)).filter(set -> !set.isBlank())
            .map(set -> List.of(set.strip().split("\\s+", -1)))
            .forEach(words -> candidates.add(new Candidate(String.join(" ", words), own, words)));
        return candidates;
    }

    /** All at once, so that none is frozen for minutes while the others boot. */
    private void launch(UnaryOperator<Path> application, String... variables) throws IOException {
        for (Candidate one : candidates) {
            nodes.add(new NewNode(one.checkout(), application.apply(one.checkout().resolve("target/lockstep.war")),
                Stream.concat(Stream.of(variables), one.words().stream()).toList(), FOLDER.resolve("new-node-" + nodes.size())));
        }
    }

    private void measure(String name, Workload workload) throws Exception {
        List<Bench> benches = new ArrayList<>();
        for (NewNode node : nodes) {
            benches.add(node.awaitHealthy(options));
        }
        List<NewNodeTurns> sides = new ArrayList<>();
        for (int i = 0; i < nodes.size(); i++) {
            sides.add(new NewNodeTurns(candidates.get(i).name(), nodes.get(i), workload.prepare(benches.get(i))));
        }
        while (sides.stream().anyMatch(side -> side.age() < seconds)) {
            Collections.min(sides, Comparator.comparingDouble(NewNodeTurns::age)).takeTurn();
        }
        StringBuilder table = new StringBuilder("New nodes, " + name + ", " + seconds + " s each\n\n" + NewNodeTurns.HEAD);
        for (NewNodeTurns side : sides) {
            table.append(side.comparedWith(sides.get(0)));
        }
        Files.writeString(FOLDER.resolve("new-nodes-" + name + ".md"), table);
        System.out.println(table);
        nodes.forEach(NewNode::thaw);
    }
}
