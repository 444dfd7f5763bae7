package dev.lockstep.documents;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.host.FailingRow;
import dev.lockstep.host.HostRules;
import dev.lockstep.host.IgnoredProtection;
import dev.lockstep.host.RealmLogins;
import dev.lockstep.host.StockComparison;
import dev.lockstep.host.Visitor;
import dev.lockstep.host.WebApplications;
import dev.lockstep.jms.ArchiveMessaging;
import dev.lockstep.jms.ManyBeans;
import dev.lockstep.jms.StockHabits;
import dev.lockstep.platform.StopNotice;
import dev.lockstep.testing.Distribution;
import dev.lockstep.testing.Folders;
import dev.lockstep.testing.FreePorts;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.Json;
import dev.lockstep.testing.Management;
import dev.lockstep.testing.OpenPorts;
import dev.lockstep.testing.Programs;
import dev.lockstep.testing.ShortRun;
import dev.lockstep.testing.SqlSession;
import dev.lockstep.testing.TestDatabase;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The unpacked archive, run as docs/install.md says. */
class DistributionIT {
    private static final Duration LIMIT = Duration.ofSeconds(300);
    private static final String PUSH = "{\"items\": [{\"queue\": \"stopping\", \"payload\": 1}]}";
    private static final String SESSIONS = " from pg_stat_activity where datname = current_database() and usename <> 'postgres'";
    /** What the server would log about Lockstep's own deployment and failures. */
    private static final String OWN_NOISE = ".*(WFLYEJB0034|SqlExceptionHelper]|WARN +\\[org.jboss.jca|WFLYELY|WFLYSRV0018|WFLYCTL0013).*";

    private final Path home = Distribution.unpacked();
    private final int port = FreePorts.next();
    private final int managementPort = FreePorts.next();
    private final int databasePort = FreePorts.next();
    private final Http http = Http.to(port);
    private final List<Process> launchers = new ArrayList<>();

    @AfterEach
    void cleanUp() throws InterruptedException, IOException {
        end();
        keepOnlyLockstep();
    }

    /** As in a folder of deployments that was made for an earlier release, and is mounted. */
    private void keepOnlyLockstep() throws IOException {
        try (Stream<Path> files = Files.list(home.resolve("standalone/deployments"))) {
            files.filter(file -> !file.getFileName().toString().startsWith("lockstep.war")).forEach(Folders::delete);
        }
    }

    private void end() throws InterruptedException {
        for (Process launcher : launchers) {
            launcher.children().forEach(ProcessHandle::destroy);
            launcher.destroy();
            assertTrue(launcher.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS));
        }
    }

    @Test
    void runsTheStepOfTheTutorialAndSendsClientsAwayBeforeItStops() throws Exception {
        addApplications();
        ArchiveMessaging.addApplications(home.resolve("standalone/deployments"));
        Process launcher = start("served", Map.of("LOCKSTEP_STOP_DELAY_S", "600", "LOCKSTEP_STATEMENT_TIMEOUT_MS", "45000",
            "LOCKSTEP_JMS_ALLOWED_CLASSES", ArchiveMessaging.ALLOWED_CLASSES));
        assertStartsTheDatabaseFirst(launcher);
        await().failFast(() -> !launcher.isAlive()).until(() -> Files.exists(home.resolve("standalone/deployments/lockstep.war.deployed")));
        Http.Response first = await().until(() -> http.get("/health"), response -> response.text().contains("\"engine\""));
        assertEquals("close", first.header("Connection"), "this connection is older than the gate that answers during a stop");
        assertNotEquals("close", await().until(() -> http.get("/health"), response -> response.status() == 200).header("Connection"));
        assertEquals(List.of(), Files.readAllLines(home.resolve("served.log")).stream().filter(line -> line.contains("Failed to start"))
            .toList());
        Visitor visitor = Visitor.of(port);
        StockComparison comparison = new StockComparison(StockComparison.Server.ARCHIVE, visitor, home.resolve("served.log"));
        assertTrue(Files.readString(home.resolve("served.log")).contains("Lockstep is starting"));
        assertFalse(Files.readString(home.resolve("served.log")).matches("(?s).*Lockstep listens on(?! http).*"), "scripts wait for it");
        assertTrue(Files.readString(home.resolve("README.md")).contains("bin/lockstep"));
        assertTrue(Files.exists(home.resolve("server-config/kubernetes.yaml")));
        assertFalse(Files.exists(home.resolve("server-config/compose.yaml")), "it builds the image from the sources");
        assertOpensTheDocumentedPorts(launcher);
        assertEndsWith("Another server runs in", "second", Map.of("LOCKSTEP_EMBEDDED_PORT", Integer.toString(FreePorts.next())));

        String output = PageCommands.run(PageCommands.of("tutorial.md").replace(":6632", ":" + port) + "step\n", home);
        // the repeated step gets the id of the first one
        assertTrue(output.matches("(?s).*(\"transactionId\":\"[-0-9a-f]{36}\",\"success\":true).*receipt-order.*\\1.*"), output);
        await().untilAsserted(() -> Programs.assertSucceeds("env", "LOCKSTEP_PORT=" + port, home.resolve("bin/healthcheck")));
        Programs.assertSucceeds(home.resolve("bin/move-database"), "--help");
        try (Management management = Management.of(managementPort)) {
            HostRules.add(management, "lockstep", "lockstep");
            assertAll(() -> comparison.assertLimitsBodies(64 << 20), comparison::assertLikeStock, () -> assertKeepsItsOwnRules(visitor, ""),
                () -> assertIsGuarded(visitor, "/own-security"), () -> assertIsGuarded(visitor, "/own-apis"),
                () -> assertWarnsOf(home.resolve("served.log"), "ROOT.war cannot be reached.*LOCKSTEP_CONTEXT_ROOT.*"),
                () -> HostRules.assertHold(visitor), new IgnoredProtection(management, visitor)::assertFailsTheDeployment,
                () -> comparison.assertLimitsJson(10 << 20), () -> FailingRow.assertQuoted(true, visitor),
                new IgnoredProtection(management, visitor)::assertEnforcesTheRolesOfResources);
            ArchiveMessaging messaging = new ArchiveMessaging(http, management);
            assertAll(messaging::assertRunsBeans, messaging::assertABeanWaitsForItsQueue, messaging::assertLeavesAnOwnClientAlone,
                () -> new StockHabits(http, management)
                    .assertAccepted(() -> assertDoesNotThrow(() -> assertOpensTheDocumentedPorts(launcher))),
                () -> assertRunsManyBeans(management),
                () -> messaging.assertLikeABroker(embeddedDatabase()), messaging::assertOnlyItsUsersDependOnIt);
        }
        RealmLogins.assertFollowTheUsersFile(visitor, home.resolve("standalone/configuration"));

        launcher.destroy();
        await().until(() -> http.get("/health").status() == 503);
        assertEquals(503, Http.to(managementPort).get("/health/ready").status());
        assertEquals(200, Http.to(managementPort).get("/health/live").status());
        Http.Response served = http.post("/api/v1/push", PUSH);
        assertEquals(201, served.status());
        assertEquals("close", served.header("Connection"));

        // instead of waiting for the end of the delay
        StopNotice.CLOSED.give(home.resolve("standalone"));
        Http.Response refused = await().until(() -> http.post("/api/v1/push", PUSH), response -> response.status() == 503);
        assertEquals("retry", refused.json().get("code").textValue());

        launcher.children().forEach(ProcessHandle::destroy);
        await().pollInterval(Duration.ofMillis(5)).until(() -> {
            if (launcher.isAlive()) {
                assertEquals(refused.text(), http.post("/api/v1/push", PUSH).text());
            }
            return !launcher.isAlive();
        });
        assertFalse(Files.exists(home.resolve(".lockstep-data/pg/postmaster.pid")));
    }

    @Test
    @Tag("release")
    void servesTlsWithSecretsFromFilesAndWritesOnlyToItsWorkFolder(@TempDir Path work) throws Exception {
        Path keytool = Path.of(System.getProperty("java.home"), "bin", "keytool");
        Path keys = work.resolve("keys.p12");
        Path certificate = work.resolve("certificate.pem");
        Programs.assertSucceeds(keytool, "-genkeypair", "-keyalg", "EC", "-dname", "CN=localhost", "-ext", "san=dns:localhost",
            "-keystore", keys, "-storepass", "of the keys");
        Programs.assertSucceeds(keytool, "-exportcert", "-rfc", "-file", certificate, "-keystore", keys, "-storepass", "of the keys");
        TestDatabase database = TestDatabase.create("distribution");
        database.execute("""
            drop role if exists first_user, second_user, cell_owner;
            create role cell_owner;
            create role first_user login password 'first' in role cell_owner;
            create role second_user login password 'third' in role cell_owner;
            create schema lockstep authorization cell_owner""");
        addApplications();
        Map<Path, Long> installed = changeTimes();

        Map<String, String> settings = new HashMap<>(Map.of("LOCKSTEP_WORK_DIR", work.toString(), "LOCKSTEP_LOG_FORMAT", "json",
            "LOCKSTEP_TLS_KEY_STORE", keys.toString(), "LOCKSTEP_STOP_DELAY_S", "0",
            "LOCKSTEP_TLS_PASSWORD_FILE", Files.writeString(work.resolve("tls"), "of the keys\n").toString(),
            "PG_HOST", hostOf(database), "PG_PORT", Integer.toString(database.port()), "PG_DATABASE", database.name(),
            "PG_PASSWORD_FILE", Files.writeString(work.resolve("pg"), "first").toString()));
        settings.put("PG_USER_FILE", Files.writeString(work.resolve("user"), "first_user").toString());
        settings.putAll(Map.of("LOCKSTEP_CONTEXT_ROOT", "/queues", "LOCKSTEP_APPLICATION_MAX_BODY_BYTES", "6000000"));
        Process launcher = start("tls", settings);
        await().failFast(() -> !launcher.isAlive()).until(() -> Http.to(managementPort).get("/health/ready").status() == 200);
        Path log = work.resolve("lockstep-server/log/server.log");
        assertEquals(List.of(), Files.readAllLines(log).stream()
            .filter(line -> line.matches(".* (TRACE|DEBUG|INFO) +\\[org.jboss.as.server.deployment.*")).toList());
        Visitor visitor = Visitor.withTls(port, keys, "of the keys");
        StockComparison comparison = new StockComparison(StockComparison.Server.ARCHIVE, visitor, log);

        PageCommands.run("curl --cacert '%s' https://localhost:%d/queues/api/v1/push -d '%s'".formatted(certificate, port, PUSH), work);
        assertEquals(1, database.number("select count(*) from lockstep.message"));
        assertThrows(UncheckedIOException.class, () -> http.get("/health"));
        await().untilAsserted(() -> Programs.assertSucceeds("env", "LOCKSTEP_TLS_KEY_STORE=" + keys,
            "LOCKSTEP_MANAGEMENT_PORT=" + managementPort, home.resolve("bin/healthcheck")));

        database.execute("alter role first_user password 'second'");
        Files.writeString(work.resolve("pg"), "second\n");
        assertReconnectsAs("first_user", database);
        Files.writeString(work.resolve("user"), "second_user");
        Files.writeString(work.resolve("pg"), "third");
        assertRetiresFirstUser(database);
        assertNeedsItsPrivileges(database);
        assertEquals(List.of(), Files.readAllLines(log).stream().filter(line -> line.matches(OWN_NOISE)).toList());
        assertAll(() -> comparison.assertLimitsBodies(6_000_000), comparison::assertLikeStock,
            () -> assertKeepsItsOwnRules(visitor, "/queues"), () -> assertEquals("200 home", visitor.get("/")), () -> assertWarnsOf(log));
        assertExplainsAFailedDeployment(work, log);
        assertProtectsApplicationsWithoutLockstep(visitor);
        end();

        String started = Files.readAllLines(home.resolve("tls.log")).stream().filter(line -> line.contains("listens on"))
            .map(line -> Json.read(line).get("message").textValue()).collect(Collectors.joining());
        assertTrue(started.startsWith("Lockstep listens on https://"), started);
        assertFalse(Files.readString(home.resolve("tls.log")).matches("(?s).*(Error processing Health|StopGate|Lockstep is starting).*"));
        assertEquals(installed, changeTimes());
    }

    /** The persistence unit of shop.war does not wait for it. */
    private void assertStartsTheDatabaseFirst(Process launcher) {
        await().failFast(() -> !launcher.isAlive())
            .until(() -> launcher.children().anyMatch(child -> child.info().commandLine().orElse("").contains(StopNotice.FOLDER)));
        assertDoesNotThrow(() -> new Socket("localhost", databasePort).close());
    }

    /** They share the pool with the two beans of mailbox.war. */
    private void assertRunsManyBeans(Management management) throws IOException {
        management.deploy(ManyBeans.archive("java:/jdbc/lockstep"));
        try {
            new ManyBeans(http.overNewConnections(), http, embeddedDatabase()).assertTakeTurns(management, ManyBeans.FULL_POOL + 8);
        } finally {
            management.execute("remove", request -> { }, "deployment", "crowd.war");
        }
    }

    private TestDatabase embeddedDatabase() throws IOException {
        return TestDatabase.at(databasePort, Files.readString(home.resolve(".lockstep-data/password")).strip());
    }

    private void addApplications() throws IOException {
        keepOnlyLockstep();
        Stream.of(WebApplications.compared(), WebApplications.demanding(), WebApplications.bundling(),
                List.of(WebApplications.module(), FailingRow.application()))
            .flatMap(List::stream).forEach(application -> WebApplications.write(application, home.resolve("standalone/deployments")));
    }

    private static void assertIsGuarded(Visitor visitor, String application) throws IOException {
        assertEquals("401", visitor.get(application + "/api/admin/users"), application);
        assertEquals("200 secret", visitor.get(application + "/api/admin/users?key=open%20sesame"), application);
    }

    /** One warning for each application that needs one, and none for the others. */
    private static void assertWarnsOf(Path log, String... first) throws IOException {
        assertLinesMatch(Stream.concat(Stream.of(first), Stream.of("batch.war uses Jakarta Batch.*install-into-wildfly.*",
                "elsewhere.war cannot be reached.*jboss-web.xml.*", "own-tokens.war uses the server's MicroProfile JWT.*",
                "soap.war uses SOAP.*install-into-wildfly.*")),
            Files.readAllLines(log).stream().filter(line -> line.matches(".*WARN .*\\.war (uses|cannot be reached|is not).*"))
                .map(line -> line.substring(line.indexOf(") ") + 2)).sorted());
    }

    private void assertExplainsAFailedDeployment(Path work, Path log) throws IOException {
        byte[] war = Files.readAllBytes(WebApplications.write(WebApplications.failing(), work));
        try (Management management = Management.of(managementPort)) {
            assertThrows(AssertionError.class, () -> management.execute("add", request -> {
                request.get("content").add().get("bytes").set(war);
                request.get("enabled").set(true);
            }, "deployment", "inbox.war"));
        }
        assertEquals(1, Files.readAllLines(log).stream().filter(line -> line.matches(".*inbox.war uses the login method OIDC.*")).count());
    }

    /** As during a start. Lockstep's clients must retry, although ROOT.war now gets their requests. */
    private void assertProtectsApplicationsWithoutLockstep(Visitor visitor) throws IOException {
        try (Management management = Management.of(managementPort)) {
            management.execute("undeploy", request -> { }, "deployment", "lockstep.war");
        }
        assertEquals("403", visitor.get("/%73hop/api/geh%C3%A4lter"));
        assertEquals("503", visitor.get("/queues/health"));
    }

    /** Beside applications, Lockstep keeps its odd names, and no spelling of a path lets a foreign page pop. */
    private static void assertKeepsItsOwnRules(Visitor visitor, String root) throws IOException {
        for (String name : List.of("gr%C3%B6%C3%9Fe", "100%25", "a%2Fb", "a|b", "%2E%2E")) {
            assertEquals("204", visitor.get(root + "/api/v1/pop/queue/" + name), name);
        }
        for (String path : List.of(root + "/api/v1/pop", root + "/api/v1/%70op", root + "/%61pi/v1/p%6Fp", "/%71ueues/api/v1/%70op",
                "/shop/.." + root + "/api/v1/%70op", "/shop/%2e%2e" + root + "/api/v1/%70op", root + "/health/../api/v1/%70op")) {
            String answer = visitor.get(path + "/queue/q", "User-Agent: Mozilla/5.0", "Referer: http://other.example/");
            assertTrue(answer.matches("40[34]"), path + ": " + answer);
        }
    }

    private void assertOpensTheDocumentedPorts(Process launcher) throws IOException {
        if (OpenPorts.areKnown()) {
            long postgres = Long.parseLong(Files.readAllLines(home.resolve(".lockstep-data/pg/postmaster.pid")).get(0));
            Stream<ProcessHandle> roots = Stream.of(launcher.toHandle(), ProcessHandle.of(postgres).orElseThrow());
            assertEquals(Set.of("tcp loopback " + port, "tcp loopback " + managementPort, "tcp loopback " + databasePort),
                OpenPorts.of(Stream.concat(roots, launcher.descendants())));
        }
    }

    /** The sessions are in use meanwhile, so the pool would keep them. */
    private void assertRetiresFirstUser(TestDatabase database) {
        await().atMost(Duration.ofSeconds(60)).until(() -> {
            assertAppends(database);
            return database.texts("select distinct usename" + SESSIONS).equals(List.of("second_user"));
        });
        database.execute("drop role first_user");
        assertAppends(database);
        await().until(() -> database.number("select count(*)" + SESSIONS + " and query = 'select pg_notify($1, $2)'") == 1);
    }

    private void assertNeedsItsPrivileges(TestDatabase database) {
        Http management = Http.to(managementPort);
        database.execute("revoke cell_owner from second_user");
        await().atMost(Duration.ofSeconds(60)).until(() -> management.get("/health/ready").text().contains("lacks its privileges"));
        database.execute("grant cell_owner to second_user");
        await().until(() -> management.get("/health/ready").status() == 200);
    }

    /** Health is not enough: only a job with a connection of the pool appends what was pushed in SQL. */
    private static void assertAppends(TestDatabase database) {
        try (SqlSession sql = SqlSession.open(database)) {
            sql.push("stopping", "in SQL").commit();
        }
        SqlSession.awaitMoved(database, "stopping");
    }

    private void assertReconnectsAs(String user, TestDatabase database) {
        database.execute("select pg_terminate_backend(pid, 10000)" + SESSIONS);
        assertAppends(database);
        await().until(() -> Http.to(managementPort).get("/health/ready").status() == 200);
        assertEquals(List.of(user), database.texts("select distinct usename" + SESSIONS));
    }

    /** Its IPv6 address, on a machine that has one. */
    private static String hostOf(TestDatabase database) {
        try {
            new Socket("::1", database.port()).close();
            return "::1";
        } catch (IOException noIpv6) {
            return "localhost";
        }
    }

    @Test
    @Tag("release")
    void endsWhenTheDatabaseDoesNotComeInTime() throws Exception {
        assertEndsWith("Lockstep does not start", "late",
            Map.of("LOCKSTEP_PG_PORT", Integer.toString(FreePorts.next()), "LOCKSTEP_DATABASE_WAIT_S", "1"));

        List<String> output = Files.readAllLines(home.resolve("late.log"));
        assertTrue(output.get(output.size() - 1).startsWith("[ERROR] Lockstep does not start: No connection"), output::toString);
        assertEquals(List.of(), output.stream().filter(line -> line.startsWith("\tat ") || line.contains("Caused by")).toList());
    }

    private void assertEndsWith(String reason, String name, Map<String, String> settings) throws IOException, InterruptedException {
        Process launcher = start(name, settings);
        assertTrue(launcher.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS));
        String output = Files.readString(home.resolve(name + ".log"));
        assertEquals(1, launcher.exitValue(), output);
        assertTrue(output.contains("[ERROR] " + reason), output);
    }

    private Process start(String name, Map<String, String> settings) throws IOException {
        ProcessBuilder command = new ProcessBuilder(home.resolve("bin/lockstep").toString()).directory(home.toFile())
            .redirectErrorStream(true).redirectOutput(home.resolve(name + ".log").toFile());
        command.environment().clear();
        command.environment().putAll(Map.of("PATH", System.getenv("PATH"), "JAVA_HOME", System.getProperty("java.home"),
            "JAVA_OPTS", "-Xms384m -Xmx512m " + ShortRun.LINE, "LOCKSTEP_PORT", Integer.toString(port),
            "LOCKSTEP_MANAGEMENT_PORT", Integer.toString(managementPort), "LOCKSTEP_EMBEDDED_PORT", Integer.toString(databasePort)));
        command.environment().putAll(settings);
        Process launcher = command.start();
        launchers.add(launcher);
        return launcher;
    }

    private static ConditionFactory await() {
        return Awaitility.await().atMost(LIMIT).ignoreException(UncheckedIOException.class);
    }

    private Map<Path, Long> changeTimes() throws IOException {
        try (Stream<Path> files = Files.walk(home)) {
            return files.filter(file -> !file.equals(home) && !file.endsWith("tls.log"))
                .collect(Collectors.toMap(file -> file, file -> file.toFile().lastModified()));
        }
    }
}
