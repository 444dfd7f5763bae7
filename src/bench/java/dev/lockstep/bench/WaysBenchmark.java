package dev.lockstep.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.bench.Beans.Acks;
import dev.lockstep.bench.Beans.Bean;
import dev.lockstep.bench.Way.Shape;
import dev.lockstep.bench.Way.Turns;
import dev.lockstep.bench.ways.InServer;
import dev.lockstep.testing.BeanDeployment;
import dev.lockstep.testing.ServerProcess;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Base64;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/**
 * Times every way to send and to consume with its defaults, by turns. A sender commits each message separately, and a consumer runs empty
 * jobs. {@code target/bench/ways.md} has each way's rate, and the factor by which the fastest way of the same kind is ahead.
 *
 * <pre>
 * JAVA_TOOL_OPTIONS=-XX:TieredStopAtLevel=1 mvn -Pbench verify -Dit.test=WaysBenchmark \
 *   -Dbench.slices=2 -Dbench.slice-ms=400 -Dbench.warm-up-ms=1000 -Dbench.warm-up-reserve-ms=240000
 * </pre>
 */
@NullMarked
class WaysBenchmark {
    /** Many threads come first: one makes so few calls that the compilers look quiet while its code is still cold. */
    private static final List<Shape> SENT = List.of(Shape.WORK_16, Shape.PARTITION_16, Shape.WORK_1, Shape.PARTITION_1);
    /** Only one thread at a time consumes a partition. */
    private static final List<Shape> CONSUMED = SENT.stream().filter(shape -> shape != Shape.PARTITION_16).toList();
    /** Consumers come first, because a push in SQL makes the server poll more often. */
    private static final List<Kind> KINDS = List.of(new Kind("plain", ConsumingWays.plain(), CONSUMED),
        new Kind("transactional", ConsumingWays.transactional(), CONSUMED), new Kind("send", SendingWays.all(), SENT));
    private static final List<Size> SIZES = List.of(Size.of("100 B", 100), Size.of("100 KB", 100_000));

    /** Ways that are comparable. */
    private record Kind(String name, List<Way> ways, List<Shape> shapes) {
    }

    private record Size(String name, String payload) {
        /** Random text, which the database cannot compress. */
        static Size of(String name, int bytes) {
            byte[] random = new byte[bytes / 4 * 3];
            new Random(1).nextBytes(random);
            return new Size(name, Base64.getEncoder().encodeToString(random));
        }
    }

    private final BenchOptions options = BenchOptions.of(System::getProperty);
    private final WaysTable table = new WaysTable();

    @Test
    void run() throws Exception {
        List<String> known = KINDS.stream().flatMap(kind -> Stream.concat(Stream.of(kind.name()), kind.ways().stream().map(Way::name)))
            .toList();
        assertEquals(List.of(), options.scenarios().stream().filter(name -> !known.contains(name)).toList(), "not among " + known);
        try (ServerProcess server = application().into(Bench.prepared(options, ServerProcess.named("bench-ways")))
                .with("LOCKSTEP_POOL_MAX", Bench.POOL_WITH_HANDLERS).start()) {
            Awaitility.await().atMost(Duration.ofSeconds(30)).until(() -> server.http().get("/ways/push").status() == 405);
            Bench bench = Bench.of(options, server);
            for (Kind kind : KINDS) {
                for (Shape shape : kind.shapes()) {
                    measure(bench, kind, shape);
                }
            }
        } finally {
            Files.writeString(Files.createDirectories(Benchmark.FOLDER).resolve("ways.md"), table.markdown());
            System.out.println("Messages a second, and the gap to the fastest way of the same kind:\n" + table.markdown());
        }
    }

    private static BeanDeployment application() {
        List<Bean> beans = CONSUMED.stream().flatMap(shape -> Stream.of(
            new Bean(shape.queueOf(ConsumingWays.BEAN), shape.threads, Acks.AUTO),
            new Bean(shape.queueOf(ConsumingWays.TRANSACTIONAL_BEAN), shape.threads, Acks.IN_TRANSACTION))).toList();
        return Beans.addedTo(ShrinkWrap.create(WebArchive.class, "ways.war").addPackage(InServer.class.getPackage()), beans);
    }

    private void measure(Bench bench, Kind kind, Shape shape) throws Exception {
        List<String> chosen = options.scenarios();
        Map<String, Turns> ways = new LinkedHashMap<>();
        try {
            for (Way way : kind.ways()) {
                if (chosen.isEmpty() || chosen.contains(kind.name()) || chosen.contains(way.name())) {
                    ways.put(way.name(), way.opener().open(bench, shape.queueOf(way.name()), shape));
                }
            }
            if (ways.isEmpty()) {
                return;
            }
            for (Size size : SIZES) {
                String load = (shape.isOrdered ? "partition, " : "work queue, ") + shape.threads + " × " + size.name();
                warmUp(bench, kind.name() + ", " + load, ways.values(), size.payload());
                Usage before = bench.usage();
                byTurns(ways, size.payload()).forEach((way, done) -> table.add(kind.name(), way, load, done.items() / done.seconds()));
                Usage used = bench.usage().minus(before);
                System.out.printf("Measured it for %.0f s. The compilers had %.0f %%%n", used.seconds(), 100 * used.compilerShare());
            }
        } finally {
            for (Turns turns : ways.values()) {
                turns.close();
            }
        }
    }

    /** Each load runs other code, so each has a warm-up. Half slices keep that cheap where all is compiled already. */
    private void warmUp(Bench bench, String load, Collection<Turns> ways, String payload) throws Exception {
        // this turn finds out how large a backlog must be, and is too short to show whether the compilers are quiet
        for (Turns turns : ways) {
            turns.take(payload, options.slice().dividedBy(4).plusMillis(1));
        }
        WarmUp.run(bench, load,
            ways.stream().<WarmUp.Work>map(turns -> slice -> turns.take(payload, slice.dividedBy(2).plusMillis(1))).toList());
    }

    private Map<String, Totals> byTurns(Map<String, Turns> ways, String payload) throws Exception {
        Map<String, Totals> totals = new LinkedHashMap<>();
        for (int i = 0; i < options.slices(); i++) {
            for (Map.Entry<String, Turns> way : ways.entrySet()) {
                totals.merge(way.getKey(), way.getValue().take(payload, options.slice()), Totals::plus);
            }
        }
        return totals;
    }
}
