package dev.lockstep.platform.image;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.host.FailingRow;
import dev.lockstep.host.IgnoredProtection;
import dev.lockstep.host.Visitor;
import dev.lockstep.host.WebApplications;
import dev.lockstep.jms.ArchiveMessaging;
import dev.lockstep.jms.ManyBeans;
import dev.lockstep.observe.SpanSink;
import dev.lockstep.run.LocalPostgres;
import dev.lockstep.testing.Folders;
import dev.lockstep.testing.FreePorts;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.Management;
import dev.lockstep.testing.Programs;
import dev.lockstep.testing.ServerProcess;
import dev.lockstep.testing.ShortRun;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.testing.TestPostgres;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The image's folder with what a user's Dockerfile adds: an application, or tracing. */
@NullMarked
@Tag("release")
class DerivedImageIT {
    private static final Path FOLDER = Path.of(System.getProperty("test.build.directory"), "derived-image");
    private static final Path IMAGE = FOLDER.resolve("the image");
    private static final Path DEPLOYMENTS = IMAGE.resolve("standalone/deployments");
    private static final String UNIT = """
        <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
          <persistence-unit name="shop"><properties>%s</properties></persistence-unit>
        </persistence>""";

    private final int port = FreePorts.next();
    private final int managementPort = FreePorts.next();
    private final Http http = Http.to(port);
    private final Path log = FOLDER.resolveSibling("derived-image-" + port + ".log");
    private final Map<String, String> settings = new HashMap<>(Map.of("LOCKSTEP_PORT", Integer.toString(port),
        "LOCKSTEP_MANAGEMENT_PORT", Integer.toString(managementPort), "LOCKSTEP_BIND_ADDRESS", "127.0.0.1", "LOCKSTEP_STOP_DELAY_S", "0",
        "LOCKSTEP_DATABASE_WAIT_S", "600", "JAVA_TOOL_OPTIONS", ShortRun.LINE));
    private final List<Process> launchers = new ArrayList<>();

    @BeforeEach
    void layOut() {
        Folders.delete(FOLDER);
        Programs.assertSucceeds("sh", "server-config/image.sh", System.getProperty("test.server.home"), System.getProperty("test.war"),
            IMAGE);
    }

    @AfterEach
    void stop() {
        launchers.forEach(Process::destroy);
        await().until(() -> launchers.stream().noneMatch(Process::isAlive));
    }

    @Test
    void applicationsSurviveALateDatabaseAndAnEarlierFailure() throws Exception {
        writeShop(DEPLOYMENTS, "");
        WebApplications.write(page("books"), DEPLOYMENTS);
        Files.writeString(DEPLOYMENTS.resolve("books.war.failed"), "at the last start");
        settings.put("JAVA_OPTS", "-Duser.timezone=UTC");
        try (LocalPostgres postgres = latePostgres()) {
            start(TestDatabase.of(postgres));
            awaitLog("Waiting for the database");
            postgres.start();
            awaitBoot();

            assertAll(() -> assertEquals(200, http.get("/shop/").status(), "shop"),
                () -> assertEquals(200, http.get("/books/").status(), "books"),
                () -> assertTrue(Files.readString(log).contains("JAVA_OPTS replaces -XX:MaxRAMPercentage=60"), "warning"));
            awaitHealthy();
            stop();
        }
    }

    @Test
    void bootsWithAConfigurationThatHasNoMessaging() throws Exception {
        Files.copy(Path.of("src/test/resources/web-applications/standalone-1.7.0.xml"),
            IMAGE.resolve("standalone/configuration/standalone.xml"), StandardCopyOption.REPLACE_EXISTING);
        writeShop(DEPLOYMENTS, "");
        WebApplications.write(FailingRow.application(), DEPLOYMENTS);
        settings.put("LOCKSTEP_ENCRYPTION_KEY", ServerProcess.KEY);
        start(TestDatabase.create("derived_image"));
        awaitBoot();

        await().until(() -> Http.to(managementPort).get("/health/ready").status() == 200);
        assertEquals(200, http.get("/shop/").status());
        try (Management server = Management.of(managementPort)) {
            assertThrows(AssertionError.class, () -> server.deploy(ArchiveMessaging.mailbox()));
            assertAll(() -> FailingRow.assertQuoted(false, Visitor.of(port)),
                new IgnoredProtection(server, Visitor.of(port))::assertEnforcesTheRolesOfResources);
        }
        awaitLog("mailbox.war uses the server's Jakarta Messaging");
        awaitLog("standalone.xml of this release");
    }

    @Test
    void theWaitForTheDatabaseEndsWithASignalOrAtItsLimit() throws Exception {
        writeShop(DEPLOYMENTS, "");
        try (LocalPostgres postgres = latePostgres()) {
            Process stopped = start(TestDatabase.of(postgres));
            awaitLog("Waiting for the database");
            List<ProcessHandle> children = stopped.children().toList();
            stop();
            await().until(() -> children.stream().noneMatch(ProcessHandle::isAlive));

            settings.put("LOCKSTEP_DATABASE_WAIT_S", "2");
            Process failed = start(TestDatabase.of(postgres));
            awaitLog("[ERROR] Lockstep does not start: No connection");
            assertEquals(1, failed.waitFor());
        }
    }

    @Test
    void isUnhealthyUntilAFailedApplicationIsMended() throws Exception {
        writeShop(DEPLOYMENTS, "<property name='hibernate.dialect' value='Misspelt'/>");
        start(TestDatabase.create("derived_image"));
        awaitBoot();
        assertEquals(404, http.get("/shop/").status());
        assertEquals(1, healthcheck(), this::readiness);

        byte[] mended = Files.readAllBytes(writeShop(FOLDER, ""));
        try (Management server = Management.of(managementPort)) {
            server.execute("full-replace-deployment", request -> {
                request.get("name").set("shop.war");
                request.get("content").add().get("bytes").set(mended);
                request.get("enabled").set(true);
            });
            assertEquals(200, http.get("/shop/").status());
            awaitHealthy();
            for (String operation : List.of("undeploy", "remove")) {
                server.execute(operation, request -> { }, "deployment", "shop.war");
                awaitHealthy();
            }
        }
    }

    /** With a work folder, each start takes a fresh copy of the image's configuration. */
    @Test
    void exportsSpansAndRunsBeansOnceTracingIsEnabled() throws Exception {
        Programs.assertSucceeds(IMAGE.resolve("bin/enable-tracing"));
        WebApplications.write(ArchiveMessaging.mailbox(), DEPLOYMENTS);
        try (SpanSink spans = new SpanSink()) {
            settings.putAll(Map.of("LOCKSTEP_WORK_DIR", FOLDER.toString(), "OTEL_EXPORTER_OTLP_ENDPOINT", spans.url()));
            start(TestDatabase.create("derived_image"));
            await().until(() -> http.post("/api/v1/push", "{\"items\": [{\"queue\": \"traced\", \"payload\": 1}]}").status() == 201);

            await().until(() -> spans.hasAttribute("messaging.destination.name", "traced"));
            await().until(() -> http.get("/mailbox/send").status() == 200);
            await().until(() -> http.get("/mailbox/read").text().contains("text"));
            stop();
        }
    }

    @Test
    void runsManyBeansOnTheirOwnNameOfTheDataSource() throws Exception {
        WebApplications.write(ManyBeans.archive("java:jboss/datasources/ShopDS"), DEPLOYMENTS);
        settings.put("LOCKSTEP_DATA_SOURCE_ALIASES", "\"java:/OrdersDS, java:jboss/datasources/ShopDS\"");
        TestDatabase database = TestDatabase.create("derived_image");
        start(database);
        awaitBoot();
        assertEquals(200, http.get("/crowd/held").status());
        awaitHealthy();

        try (Management server = Management.of(managementPort)) {
            new ManyBeans(http, http, database).assertTakeTurns(server, ManyBeans.FULL_POOL);
            assertFalse(Files.readString(log).matches("(?s).*(uses the data source|cannot start).*"));

            String refusal = assertThrows(AssertionError.class, () -> server.deploy(page("own").setWebXML(new StringAsset("""
                <web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" version="6.0"><data-source>
                  <name>java:/OrdersDS</name><class-name>org.postgresql.ds.PGSimpleDataSource</class-name>
                </data-source></web-app>""")))).getMessage();
            assertTrue(refusal.contains("own.war defines java:/OrdersDS, which is in LOCKSTEP_DATA_SOURCE_ALIASES"), refusal);
        }
    }

    @Test
    void doesNotStartWithAnAliasThatIsTakenOrNoName() throws Exception {
        settings.put("LOCKSTEP_DATA_SOURCE_ALIASES", "java:/JmsXA,java:/OrdersDS,Orders DS,java:/jms/lockstep");
        Process launcher = start(TestDatabase.create("derived_image"));
        await().until(() -> !launcher.isAlive() || Files.exists(DEPLOYMENTS.resolve("lockstep.war.deployed")));

        List<String> output = Files.readAllLines(log);
        assertLinesMatch(List.of("\\[ERROR] Lockstep does not start: LOCKSTEP_DATA_SOURCE_ALIASES .*java:/JmsXA is bound already"
            + ".*Orders DS is not .*java:/jms/lockstep is bound already.*"), output.subList(output.size() - 1, output.size()));
        assertEquals(1, launcher.waitFor());
    }

    @Test
    void doesNotStartWithASecretThatItWouldIgnoreButMigrates() throws Exception {
        settings.put("JWT_SECRET", "short");
        TestDatabase database = TestDatabase.create("derived_image");
        Process launcher = start(database);
        await().until(() -> !launcher.isAlive() || Files.exists(DEPLOYMENTS.resolve("lockstep.war.deployed")));

        List<String> output = Files.readAllLines(log);
        assertLinesMatch(List.of("\\[ERROR] Lockstep does not start: JWT_SECRET is set, but JWT_ENABLED is not.*"),
            output.subList(output.size() - 1, output.size()));
        assertEquals(1, launcher.waitFor());
        assertEquals(0, database.number("select count(*) from pg_namespace where nspname = 'lockstep'"));

        Programs.assertSucceeds("env", "JWT_SECRET=short", "LOCKSTEP_PG_URL=" + database.url(),
            "LOCKSTEP_PG_PASSWORD=" + database.password(), IMAGE.resolve("bin/lockstep"), "migrate");
        assertEquals(0, database.number("select count(*) from lockstep.message"));
    }

    private static LocalPostgres latePostgres() {
        return TestPostgres.in(FOLDER.resolve("data"), FreePorts.next(), 100, "late");
    }

    /** Its persistence unit uses the default data source. */
    private static Path writeShop(Path folder, String properties) {
        return WebApplications.write(page("shop").addAsResource(new StringAsset(UNIT.formatted(properties)), "META-INF/persistence.xml"),
            folder);
    }

    private static WebArchive page(String name) {
        return ShrinkWrap.create(WebArchive.class, name + ".war").add(new StringAsset(name), "index.html");
    }

    private Process start(TestDatabase database) throws IOException {
        settings.put("LOCKSTEP_PG_URL",
            "postgres://postgres:%s@localhost:%d/%s".formatted(database.password(), database.port(), database.name()));
        Process launcher = command("lockstep").redirectOutput(log.toFile()).start();
        launchers.add(launcher);
        return launcher;
    }

    private int healthcheck() throws IOException, InterruptedException {
        return command("healthcheck").redirectOutput(Redirect.DISCARD).start().waitFor();
    }

    private ProcessBuilder command(String name) {
        ProcessBuilder command = new ProcessBuilder(IMAGE.resolve("bin").resolve(name).toString()).redirectErrorStream(true);
        command.environment().keySet().retainAll(List.of("PATH", "JAVA_HOME"));
        command.environment().putAll(settings);
        return command;
    }

    private String readiness() {
        return Http.to(managementPort).get("/health/ready").text();
    }

    private void awaitHealthy() {
        await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> assertEquals(0, healthcheck(), this::readiness));
    }

    private void awaitBoot() {
        await().until(() -> Files.exists(DEPLOYMENTS.resolve("lockstep.war.deployed")) && http.get("/health").status() == 200);
    }

    private void awaitLog(String text) {
        await().until(() -> Files.readString(log).contains(text));
    }

    private static ConditionFactory await() {
        return Awaitility.await().atMost(Duration.ofSeconds(300)).pollInterval(Duration.ofMillis(250))
            .ignoreException(UncheckedIOException.class);
    }
}
