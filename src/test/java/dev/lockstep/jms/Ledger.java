package dev.lockstep.jms;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.jms.ledger.Bookkeeper;
import dev.lockstep.jms.ledger.LedgerBean;
import dev.lockstep.jms.ledger.LookupServlet;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.ServerProcess;
import dev.lockstep.testing.StockWildFly;
import dev.lockstep.testing.TestDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.jboss.dmr.ModelNode;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.EnterpriseArchive;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/** What becomes of the application of {@code jms.ledger} on a stock WildFly when it is set up wrongly, or things stop around it. */
final class Ledger implements AutoCloseable {
    private static final String WAR = "ledger.war";
    private static final String LOCKSTEP = "java:/jdbc/lockstep";
    private static final String WITHOUT_XA = "java:jboss/datasources/ExampleDS";
    private static final String WITH_XA = "java:/LedgerXA";
    private static final String UNIT = """
        <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
          <persistence-unit name="books"><jta-data-source>%s</jta-data-source></persistence-unit>
        </persistence>""";
    private static final String FOUR_SESSIONS = """
        <activation-config-property><activation-config-property-name>maxSession</activation-config-property-name>
        <activation-config-property-value>4</activation-config-property-value></activation-config-property>""";
    private static final String BEAN = """
        <message-driven>
          <ejb-name>%1$s</ejb-name><ejb-class>%2$s</ejb-class><transaction-type>%3$s</transaction-type>
          <activation-config><activation-config-property>
            <activation-config-property-name>destination</activation-config-property-name>
            <activation-config-property-value>%1$s</activation-config-property-value>
          </activation-config-property></activation-config>
        </message-driven>""";

    private final StockWildFly wildFly;
    private final ServerProcess server;
    private final TestDatabase database;
    private final int loggedBefore;

    Ledger(StockWildFly wildFly) throws IOException {
        this.wildFly = wildFly;
        this.server = wildFly.server();
        this.database = server.database();
        this.loggedBefore = Files.readAllLines(server.log()).size();
        database.execute("drop table if exists public.ledger, public.ledger_closed; create table public.ledger (body text, delivery int);"
            + " create table public.ledger_closed ()");
    }

    void namesASecondDataSourceUntilItIsMended() throws IOException {
        addXaDataSource();
        wildFly.deploy(application(WITHOUT_XA, List.of("ledger_in")));
        assertNamed(WITHOUT_XA);
        deployAsAtABoot(application(WITH_XA, List.of("ledger_in")));
        assertNamed(WITH_XA);
        assertTrue(awaitUrgent("second_data_source", WITH_XA).get(0).get("message").asText().contains("second JNDI name"));

        wildFly.undeploy(WAR);
        String[] alias = {"subsystem", "naming", "binding", "java:/LedgerDS"};
        wildFly.execute("add", request -> {
            request.get("binding-type").set("lookup");
            request.get("lookup").set(LOCKSTEP);
        }, alias);
        wildFly.deploy(application("java:/LedgerDS", List.of("ledger_in")));
        push("ledger_in", "mended", 1);
        await().until(() -> database.number("select count(*) from public.ledger l join lockstep.message m on m.xmin = l.xmin") == 1);
        assertEquals(0, metric("second_data_source"));
    }

    private void assertNamed(String source) throws IOException {
        assertTrue(logged().stream().anyMatch(line -> line.matches(".*WARN.*ledger uses .*" + source + ".*unit books.*")), source);
        assertEquals(1, metric("second_data_source"));
    }

    /** A suspended server, like one that boots, activates the beans later and in another thread, and does not fail their deployment. */
    private void deployAsAtABoot(WebArchive application) {
        wildFly.execute("suspend", request -> { });
        try {
            wildFly.deploy(application);
        } finally {
            wildFly.execute("resume", request -> { });
        }
    }

    void findsADataSourceThatASenderLooksUp() {
        addXaDataSource();
        wildFly.deploy(ShrinkWrap.create(WebArchive.class, WAR).addClass(LookupServlet.class)
            .addAsWebInfResource(new StringAsset(""), "beans.xml"));
        assertEquals(200, wildFly.applications().get("/ledger/?source=" + LOCKSTEP).status());
        assertEquals(0, metric("second_data_source"));
        assertEquals(500, wildFly.applications().get("/ledger/?source=" + WITH_XA).status());
        assertEquals(1, metric("second_data_source"));
        assertEquals(500, wildFly.applications().get("/ledger/?source=" + WITHOUT_XA).status());
        assertEquals(2, metric("second_data_source"));
    }

    void namesTheBeansThatThePoolHasNoRoomFor() throws IOException {
        deployAsAtABoot(application(LOCKSTEP, IntStream.range(0, 9).mapToObj(i -> "ledger_" + i).toList(), FOUR_SESSIONS));
        assertEquals(2, metric("cannot_start"));
        List<JsonNode> items = awaitUrgent("cannot_start", LedgerBean.class.getName(), LedgerBean.class.getName());
        assertTrue(items.get(0).get("message").asText().contains("LOCKSTEP_POOL_MAX"));
        assertEquals(1, loggedRefusals());

        List<String> waiting = items.stream().map(item -> item.get("queue").asText()).toList();
        IntStream.range(0, 9).mapToObj(i -> "ledger_" + i).filter(bean -> !waiting.contains(bean)).limit(2).forEach(bean ->
            wildFly.execute("stop-delivery", request -> { }, "deployment", WAR, "subsystem", "ejb3", "message-driven-bean", bean));
        await().until(() -> metric("cannot_start") == 0);
        waiting.forEach(queue -> push(queue, queue, 1));
        awaitBooked(2);
        // the second bean may try again when there is room only for the first, and a refusal after a start is logged anew
        assertTrue(loggedRefusals() <= 2);
    }

    private long loggedRefusals() throws IOException {
        return logged().stream().filter(line -> line.contains("Handlers do not start")).count();
    }

    void logsAnOutageOnce() throws IOException {
        List<String> queues = List.of("outage_in", "outage_own");
        queues.forEach(queue -> server.http().post("/api/v1/configure",
            Map.of("queue", queue, "options", Map.of("ordered", false, "leaseTime", 3, "retryLimit", 9))));
        wildFly.deploy(application(LOCKSTEP, queues));
        occupy(queues, "outage");
        int before = logged().size();
        // PostgreSQL starts again by itself, once it has this lock
        synchronized (server.postgres()) {
            server.postgres().processes().kill();
            IntStream.range(0, 50).forEach(i ->
                assertEquals(503, new Broker(server.http()).push(List.of(Broker.item("ledger_out", null, null, i))).status()));
            IntStream.range(0, 10).forEach(i -> assertEquals(500, wildFly.applications().get("/ledger/?source=" + LOCKSTEP).status()));
            long failures = metric("lockstep_job_failures_total", "");
            await().until(() -> metric("lockstep_job_failures_total", "") >= failures + 20);
        }
        await().until(() -> server.http().get("/health").status() == 200);
        open();
        awaitBooked(8);
        List<String> lines = logged().stream().skip(before).filter(line -> !line.matches("\t+at .*")).toList();
        assertTrue(lines.size() < 150, () -> String.join("\n", lines));
        await().until(() -> logged().stream().anyMatch(line -> line.contains("entries about lost connections were left out")));
        assertTrue(metric("lockstep_outage_log_entries_total", "") > 100);
        assertEquals(1, logged().stream().filter(line -> line.contains("The database does not answer")).count());
    }

    void losesNoAttemptToAnUndeploymentOrAReload() {
        List<String> queues = List.of("stop_in", "stop_own");
        WebArchive application = application(LOCKSTEP, queues);
        wildFly.deploy(ShrinkWrap.create(EnterpriseArchive.class, "books.ear").addAsModule(application));
        try {
            occupy(queues, "before the undeployment");
        } finally {
            wildFly.undeploy("books.ear");
        }
        open();
        wildFly.deploy(application);
        awaitBooked(8);
        occupy(queues, "catching before the reload");
        push("stop_in", "behind", 8);
        wildFly.reload();
        open();
        awaitBooked(24);
        assertEquals(List.of(), database.texts("select body from public.ledger where delivery > 1"));
    }

    /** The bean of a queue {@code …_own} manages its transactions itself. */
    private static WebArchive application(String dataSource, List<String> queues) {
        return application(dataSource, queues, "");
    }

    private static WebArchive application(String dataSource, List<String> queues, String properties) {
        String beans = queues.stream().map(queue -> BEAN.formatted(queue, LedgerBean.class.getName(),
            queue.endsWith("_own") ? "Bean" : "Container")).collect(Collectors.joining())
            .replace("</activation-config>", properties + "</activation-config>");
        return ShrinkWrap.create(WebArchive.class, WAR).addPackage(Bookkeeper.class.getPackage())
            .addAsResource(new StringAsset(UNIT.formatted(dataSource)), "META-INF/persistence.xml")
            .addAsWebInfResource(new StringAsset("<ejb-jar xmlns='https://jakarta.ee/xml/ns/jakartaee' version='4.0'><enterprise-beans>"
                + beans + "</enterprise-beans></ejb-jar>"), "ejb-jar.xml");
    }

    private void addXaDataSource() {
        if (wildFly.execute("read-children-names", request -> request.get("child-type").set("xa-data-source"), "subsystem", "datasources")
                .asList().contains(new ModelNode("LedgerXA"))) {
            return;
        }
        wildFly.execute("composite", request -> {
            ModelNode source = request.get("steps").add();
            source.get("operation").set("add");
            source.get("address").add("subsystem", "datasources").add("xa-data-source", "LedgerXA");
            Map.of("jndi-name", WITH_XA, "driver-name", "h2", "user-name", "sa", "password", "sa")
                .forEach((name, value) -> source.get(name).set(value));
            ModelNode url = request.get("steps").add();
            url.get("operation").set("add");
            url.get("address").set(source.get("address")).add("xa-datasource-properties", "URL");
            url.get("value").set("jdbc:h2:mem:ledger");
        });
    }

    /** Returns when both beans are at work. They stay so until the books are {@link #open}. */
    private void occupy(List<String> queues, String text) {
        database.execute("insert into public.ledger_closed default values");
        queues.forEach(queue -> push(queue, text + " " + queue, 4));
        await().pollInterval(Duration.ofMillis(20)).until(() ->
            database.number("select count(*) from pg_stat_activity where wait_event = 'PgSleep'") > 4);
    }

    private void open() {
        database.execute("delete from public.ledger_closed");
    }

    private void push(String queue, String text, int count) {
        assertEquals(201, new Broker(server.http()).push(IntStream.range(0, count)
            .mapToObj(i -> Broker.item(queue, null, null, text + " " + i)).toList()).status());
    }

    private void awaitBooked(int count) {
        await().untilAsserted(() -> assertEquals(count, database.number("select count(distinct body) from public.ledger")));
    }

    private List<JsonNode> awaitUrgent(String kind, String... names) {
        List<JsonNode> items = new ArrayList<>();
        await().untilAsserted(() -> {
            items.clear();
            server.http().get("/api/v1/attention").json().get("items").forEach(items::add);
            items.removeIf(item -> !item.get("kind").asText().equals(kind) || !item.get("severity").asText().equals("urgent"));
            assertEquals(List.of(names), items.stream().map(item -> item.get("name").asText()).toList());
        });
        return items;
    }

    private long metric(String kind) {
        return metric("lockstep_application_faults", kind);
    }

    private long metric(String name, String label) {
        List<String> series = server.http().get("/metrics/prometheus").text().lines()
            .filter(line -> line.startsWith(name) && line.contains(label)).toList();
        assertFalse(series.isEmpty(), name);
        return (long) series.stream().mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ')))).sum();
    }

    private List<String> logged() throws IOException {
        return Files.readAllLines(server.log()).stream().skip(loggedBefore).toList();
    }

    private static ConditionFactory await() {
        return Awaitility.await().atMost(Duration.ofSeconds(90));
    }

    /** An application that is gone has no faults. */
    @Override
    public void close() {
        wildFly.undeploy(WAR);
        await().until(() -> metric("") == 0);
    }
}
