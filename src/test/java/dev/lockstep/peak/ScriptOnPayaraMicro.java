package dev.lockstep.peak;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.host.StockComparison;
import dev.lockstep.host.Visitor;
import dev.lockstep.host.WebApplications;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.FreePorts;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.OpenPorts;
import dev.lockstep.testing.PayaraMicro;
import dev.lockstep.testing.TestDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jboss.shrinkwrap.api.exporter.ZipExporter;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The script for Payara Micro, with an application, as docs/payara.md says. Only the profile {@code payara} runs this class. */
class ScriptOnPayaraMicro implements BurstCases, SecondConnectionCases {
    private static final int PORT = FreePorts.next();
    private static Process server;
    private static Path log;
    private static Shop shop;

    @BeforeAll
    static void start() throws IOException {
        shop = new Shop(Http.to(PORT), new Broker(Http.to(PORT)), TestDatabase.create("micro"));
        shop.database().execute("alter database micro set search_path = lockstep, public");
        Path scripts = PayaraMicro.scriptsForLoopback();
        log = scripts.resolve("output.log");
        Path war = scripts.resolve("peak.war");
        Shop.archive().addClass(PlainSchedule.class).as(ZipExporter.class).exportTo(war.toFile(), true);
        ProcessBuilder script = new ProcessBuilder("sh", scripts.resolve("lockstep").toString(), "--disablephonehome", "--deploy",
            war.toString()).redirectErrorStream(true).redirectOutput(log.toFile());
        WebApplications.portable().forEach(application ->
            script.command().addAll(List.of("--deploy", WebApplications.write(application, scripts).toString())));
        script.environment().remove("LOCKSTEP_PG_URL");
        script.environment().putAll(Map.of("LOCKSTEP_PORT", Integer.toString(PORT), "LOCKSTEP_PG_DATABASE", shop.database().name(),
            "PAYARA_DIRECTORY", Path.of(System.getProperty("test.war")).getParent().toString(),
            "PATH", System.getProperty("java.home") + "/bin:" + System.getenv("PATH"),
            "JAVA_OPTS", "-Xmx768m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Djava.io.tmpdir=" + scripts));
        server = script.start();
        await().atMost(Duration.ofMinutes(5)).failFast(() -> !server.isAlive())
            .until(() -> Files.readString(log).contains("ready in"));
    }

    @AfterAll
    static void stop() {
        server.destroyForcibly().onExit().join();
    }

    @Override
    public Shop shop() {
        return shop;
    }

    @Test
    void opensOnlyThePortOfHttpAndLocalOnes() throws IOException {
        Set<String> ports = new TreeSet<>(OpenPorts.of(Stream.of(server.toHandle())));
        assertTrue(ports.remove("tcp loopback " + PORT), ports::toString);
        assertTrue(ports.remove("tcp loopback " + portOfTheApplicationsDatabase()), ports::toString);
        assertLinesMatch(Stream.of("tcp loopback 69\\d\\d"), ports.stream(), ports::toString);
    }

    /** One of the web applications uses Payara's default data source, an H2 that notes its port in its lock file. */
    private static String portOfTheApplicationsDatabase() throws IOException {
        try (Stream<Path> files = Files.walk(log.getParent())) {
            Path lock = files.filter(file -> file.endsWith("embedded_default.lock.db"))
                .max(Comparator.comparingLong(file -> file.toFile().lastModified())).orElseThrow();
            return Files.readString(lock).replaceFirst("(?s).*server=\\S*:(\\d+).*", "$1");
        }
    }

    @Test
    void runsWebApplicationsAsAStockWildFlyDoes() throws IOException {
        new StockComparison(StockComparison.Server.PAYARA, Visitor.of(PORT), log).assertLikeStock();
    }

    @Test
    void warnsThatTheApplicationsReachLockstepsTables() {
        await().until(() -> Files.readString(log).contains("can replace Lockstep's tables"));
        await().atMost(Duration.ofMinutes(1)).until(() -> Http.to(PORT).get("/api/v1/attention").text().contains("\"search_path\""));
    }

    @Test
    void runsAPersistentTimerOfTheApplication() {
        await().until(() -> Files.readString(log).contains(PlainSchedule.LINE));
    }
}
