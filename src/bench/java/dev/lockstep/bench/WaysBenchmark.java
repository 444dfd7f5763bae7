package dev.lockstep.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.bench.Way.Shape;
import dev.lockstep.bench.Way.Turns;
import dev.lockstep.bench.ways.EmptyBean;
import dev.lockstep.bench.ways.InServer;
import dev.lockstep.testing.BeanDeployment;
import dev.lockstep.testing.ServerProcess;
import java.io.File;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Times every way to send and to consume with its defaults, by turns: {@code mvn -Pbench verify -Dit.test=WaysBenchmark}. */
@NullMarked
class WaysBenchmark {
    /** Only one thread at a time consumes a partition. */
    private static final List<Shape> CONSUMED = List.of(Shape.WORK_1, Shape.WORK_16, Shape.PARTITION_1);
    /** Consumers come first, because a push in SQL makes the server poll more often. */
    private static final List<Kind> KINDS = List.of(new Kind("plain", ConsumingWays.plain(), CONSUMED),
        new Kind("transactional", ConsumingWays.transactional(), CONSUMED), new Kind("send", SendingWays.all(), List.of(Shape.values())));
    private static final List<Size> SIZES = List.of(Size.of("100 B", 100), Size.of("100 KB", 100_000));
    private static final String BEAN = """
        <message-driven><ejb-name>%1$s</ejb-name><ejb-class>%2$s</ejb-class><transaction-type>%3$s</transaction-type><activation-config>
        <activation-config-property><activation-config-property-name>destination</activation-config-property-name>
        <activation-config-property-value>%1$s</activation-config-property-value></activation-config-property>
        <activation-config-property><activation-config-property-name>maxSession</activation-config-property-name>
        <activation-config-property-value>%4$d</activation-config-property-value></activation-config-property>
        </activation-config></message-driven>""";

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
        String type = EmptyBean.class.getName();
        String beans = CONSUMED.stream().map(shape -> BEAN.formatted(shape.queueOf(ConsumingWays.BEAN), type, "Bean", shape.threads)
                + BEAN.formatted(shape.queueOf(ConsumingWays.TRANSACTIONAL_BEAN), type, "Container", shape.threads))
            .collect(Collectors.joining("", "<ejb-jar xmlns='https://jakarta.ee/xml/ns/jakartaee' version='4.0'><enterprise-beans>",
                "</enterprise-beans></ejb-jar>"));
        return new BeanDeployment(ShrinkWrap.create(WebArchive.class, "ways.war").addPackage(InServer.class.getPackage())
            .addAsWebInfResource(new File("docs/quickstart/src/main/webapp/WEB-INF/jboss-all.xml"))
            .addAsWebInfResource(new StringAsset(beans), "ejb-jar.xml"));
    }

    private void measure(Bench bench, Kind kind, Shape shape) throws Exception {
        List<String> chosen = options.scenarios();
        Map<String, Turns> ways = new LinkedHashMap<>();
        try {
            for (Way way : kind.ways()) {
                if (chosen.isEmpty() || chosen.contains(kind.name()) || chosen.contains(way.name())) {
                    Turns turns = way.opener().open(bench, shape.queueOf(way.name()), shape);
                    ways.put(way.name(), turns);
                    if (shape == Shape.WORK_1) {
                        WarmUp.run(bench, way.name(), length -> turns.take(SIZES.get(0).payload(), length));
                    }
                }
            }
            for (Size size : SIZES) {
                String load = (shape.isOrdered ? "partition, " : "work queue, ") + shape.threads + " × " + size.name();
                long start = System.nanoTime();
                byTurns(ways, size.payload()).forEach((way, done) -> table.add(kind.name(), way, load, done.items() / done.seconds()));
                System.out.printf("%s, %s (%.0f s)%n", kind.name(), load, (System.nanoTime() - start) / 1e9);
            }
        } finally {
            for (Turns turns : ways.values()) {
                turns.close();
            }
        }
    }

    private Map<String, Totals> byTurns(Map<String, Turns> ways, String payload) throws Exception {
        // two short turns find out how large a backlog a slice needs
        for (Turns turns : ways.values()) {
            turns.take(payload, options.slice().dividedBy(4).plusMillis(1));
            turns.take(payload, options.slice().dividedBy(2).plusMillis(1));
        }
        Map<String, Totals> totals = new LinkedHashMap<>();
        for (int i = 0; i < options.slices(); i++) {
            for (Map.Entry<String, Turns> way : ways.entrySet()) {
                totals.merge(way.getKey(), way.getValue().take(payload, options.slice()), Totals::plus);
            }
        }
        return totals;
    }
}
