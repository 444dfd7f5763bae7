package dev.lockstep.documents;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.console.Browser;
import dev.lockstep.documents.tables.Message;
import dev.lockstep.documents.tables.Migrations;
import dev.lockstep.host.WebApplications;
import dev.lockstep.testing.BackgroundJobs;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.Management;
import dev.lockstep.testing.ServerProcess;
import dev.lockstep.testing.TestDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jboss.shrinkwrap.api.Archive;
import org.jboss.shrinkwrap.api.Filters;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.EnterpriseArchive;
import org.jboss.shrinkwrap.api.spec.JavaArchive;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** With the manual's own SQL, the tables of applications stay apart from Lockstep's. Its roles need their own PostgreSQL. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("release")
class ApplicationTablesIT {
    private static final String WARNING = "can replace Lockstep's tables";
    private static final String UNIT = """
        <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
          <persistence-unit name="mail">
            %s
            <properties><property name="jakarta.persistence.schema-generation.database.action" value="drop-and-create"/></properties>
          </persistence-unit>
        </persistence>""";
    private static final String SOURCE = "<jta-data-source>%s</jta-data-source>";
    private static final String TABLES = "select tablename from pg_tables where schemaname = 'shop' order by 1";

    private final ServerProcess node = ServerProcess.named("application-tables").withOwnPostgres()
        .with("LOCKSTEP_PG_USER", "lockstep").with("LOCKSTEP_PG_PASSWORD", "secret")
        .with("LOCKSTEP_DATA_SOURCE_ALIASES", "java:/MailDS").with("LOCKSTEP_METRICS_MAX_LOAD_PERCENT", "100");
    private final TestDatabase database = node.database();
    private final Broker broker = new Broker(node.http());

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        database.execute(sql("docs/production.md", "create role lockstep "));
        database.execute("drop schema lockstep; grant create on database postgres to lockstep; alter role lockstep reset search_path");
        node.running(LockstepArchive.fileWithJobControl()).deploying(WebApplications.write(withMessage("early.war"), folder))
            .deploying(WebApplications.write(page("beside.war"), folder)).start();
    }

    @AfterAll
    void stop() {
        node.close();
    }

    @Order(0)
    @Test
    void atTheFirstStartOnlyTheApplicationWithAUnitFails() throws IOException {
        try (Management management = Management.of(node.managementPort())) {
            await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> assertEquals("running",
                management.execute("read-attribute", request -> request.get("name").set("server-state")).asString()));
        }

        assertEquals(404, node.http().get("/early/").status());
        assertTrue(Files.readString(node.log()).matches("(?s).*early.war#mail[^\n]*" + WARNING + ".*"));
        assertEquals(200, node.http().get("/beside/").status());
        assertEquals(200, node.http().get("/health").status());
        assertEquals(List.of("urgent"), alertsAfterACheck());
        assertEquals("\"$user\", public", as("lockstep").text("show search_path"), "nobody changes the search path");
    }

    @Order(1)
    @Test
    @EnabledIf(value = "dev.lockstep.console.Browser#isWanted", disabledReason = "there is no chromium or no chromedriver on the PATH")
    void theConsoleShowsTheAlert() {
        try (Browser browser = Browser.start(node.httpPort())) {
            browser.wide("light");
            browser.open("#/");
            browser.awaitText(".attention", "Tables at risk");
            browser.picture("search-path");
            browser.phone("dark");
            browser.picture("search-path-phone");
            assertEquals(0, browser.overflow());
        }
    }

    @Order(2)
    @Test
    void flywayAndAnEntityCalledMessageGetTheApplicationsSchema() throws IOException {
        undeploy("early.war");
        reconnectAfter("alter role lockstep set search_path = shop, public");
        broker.push("orders", "p", null, "kept");

        deploy(withFlyway());
        deploy(withMessage("mail.war"));

        assertEquals(List.of("flyway_schema_history", "message", "reservation"), database.texts(TABLES));
        assertEquals("kept", broker.drain("orders").get(0).get("data").asText());
        assertEquals(200, node.http().get("/health").status());
        assertEquals(List.of(), alertsAfterACheck());
        undeploy("flyway.war", "mail.war");
    }

    @Order(3)
    @Test
    void aUnitIsRefusedByEachNameOfTheDataSource() throws IOException {
        reconnectAfter("alter role lockstep set search_path = shop, lockstep, public");
        broker.push("orders", "p", null, "kept");
        String resourceRef = "<resource-ref><res-ref-name>java:app/mail</res-ref-name><res-type>javax.sql.DataSource</res-type>"
            + "<lookup-name>java:/jdbc/lockstep</lookup-name></resource-ref>";

        assertAll(Stream.<Archive<?>>of(withMessage("named.war"), withMessage("default.war", ""),
            withMessage("alias.war", SOURCE.formatted("java:/MailDS")),
            withMessage("global.war", SOURCE.formatted("java:global/jdbc/lockstep")),
            withMessage("local.war", "<non-jta-data-source>java:/jdbc/lockstep</non-jta-data-source>"),
            withOwnName("reference.war", resourceRef),
            ShrinkWrap.create(EnterpriseArchive.class, "module.ear").addAsModule(withMessage("inner.war")),
            ShrinkWrap.create(EnterpriseArchive.class, "library.ear").addAsModule(page("plain.war"))
                .addAsLibrary(ShrinkWrap.create(JavaArchive.class, "mail.jar").addClass(Message.class)
                    .addAsManifestResource(new StringAsset(UNIT.formatted("")), "persistence.xml")))
            .map(application -> () -> {
                String failure = assertThrows(AssertionError.class, () -> deploy(application), application.getName()).getMessage();
                assertTrue(failure.contains(WARNING) && failure.contains("alter role"), failure);
            }));

        assertEquals("kept", broker.drain("orders").get(0).get("data").asText());
        TestDatabase other = TestDatabase.create("own_tables");
        deploy(withOwnName("apart.war", """
            <data-source><name>java:app/mail</name><class-name>org.postgresql.ds.PGSimpleDataSource</class-name>
              <url>%s?currentSchema=public,lockstep</url><user>postgres</user><password>%s</password></data-source>"""
            .formatted(other.url(), other.password()))
            .addAsManifestResource(new StringAsset("Dependencies: org.postgresql\n"), "MANIFEST.MF"));
        assertEquals(0, other.number("select count(*) from public.message"));
        assertEquals(List.of("urgent"), alertsAfterACheck());
    }

    @Order(4)
    @Test
    void anEarlierInstallationCanMoveItsTables() throws IOException {
        reconnectAfter("drop schema shop cascade; alter role lockstep reset search_path");
        long logged = logLines();
        assertEquals(List.of("urgent"), alertsAfterACheck());
        assertEquals(logged, logLines(), "the log has it once");

        TestDatabase asNode = as("lockstep");
        asNode.execute("create sequence orders_seq; create table orders (id bigint primary key, line serial)");
        asNode.execute("insert into orders values (0)");
        reconnectAfter(sql("docs/upgrading.md", "create schema shop ") + searchPathOf("lockstep"));
        asNode.execute("insert into orders values (nextval('orders_seq'))");
        assertEquals(2, database.number("select max(line) from shop.orders"));
        assertEquals(List.of(), alertsAfterACheck());
    }

    @Order(5)
    @Test
    void aNodeWhoseTableWasReplacedIsUnhealthy() {
        database.execute("drop table lockstep.message cascade; create table lockstep.message (id bigint, subject text);"
            + " alter table lockstep.message owner to lockstep");

        Response health = await().until(() -> node.http().get("/health"), response -> response.status() == 503);
        assertTrue(health.json().get("reason").asText().contains("table message lacks"), health::text);
    }

    @Order(6)
    @ParameterizedTest
    @CsvSource({"docs/security.md, create role lockstep_node , lockstep lockstep_node",
        "docs/security.md, create role lockstep_a , lockstep_a lockstep_b"})
    void everyRoleOfTheManualHasTheApplicationsSchemaFirst(String page, String start, String roles) throws IOException {
        node.kill9();
        if (start.contains("lockstep_node")) {
            database.execute("drop owned by lockstep cascade; drop role lockstep");
            database.execute(sql("docs/production.md", "create role lockstep "));
        }
        database.execute(sql(page, start));

        for (String role : roles.split(" ", -1)) {
            database.execute(searchPathOf(role));
            assertEquals("{shop,public}", as(role).text("select current_schemas(false)::text"), role);
        }
    }

    private TestDatabase as(String role) {
        return TestDatabase.at(database.url() + "?user=" + role + "&password=secret");
    }

    /** The statement of the production page, to which the other pages refer. */
    private static String searchPathOf(String role) throws IOException {
        return sql("docs/production.md", "create role lockstep ").lines().filter(line -> line.contains("search_path")).findAny()
            .orElseThrow().replace("role lockstep", "role " + role);
    }

    private static String sql(String page, String start) throws IOException {
        return Pattern.compile("(?s)```sql\n(" + start + ".*?)```").matcher(Files.readString(Path.of(page))).results().findFirst()
            .orElseThrow(() -> new AssertionError(page + " has no SQL that begins with " + start)).group(1).replace("…", "secret");
    }

    private List<String> alertsAfterACheck() {
        // the response changes only with the statistics
        Stream.of("application-check", "statistics").forEach(new BackgroundJobs(node.http())::runOnce);
        return node.http().get("/api/v1/attention").json().findParents("kind").stream()
            .filter(item -> item.get("kind").asText().equals("search_path")).map(item -> item.get("severity").asText()).toList();
    }

    private long logLines() throws IOException {
        return Files.readAllLines(node.log()).stream().filter(line -> line.contains(WARNING)).count();
    }

    private void reconnectAfter(String sql) throws IOException {
        database.execute(sql);
        try (Management management = Management.of(node.managementPort())) {
            management.execute("flush-all-connection-in-pool", request -> { }, "subsystem", "datasources", "data-source", "LockstepDS");
        }
        await().atMost(Duration.ofMinutes(1)).until(() -> node.http().get("/health").status() == 200);
    }

    private void deploy(Archive<?> application) throws IOException {
        try (Management management = Management.of(node.managementPort())) {
            management.deploy(application);
        }
    }

    private void undeploy(String... names) throws IOException {
        try (Management management = Management.of(node.managementPort())) {
            for (String name : names) {
                management.execute("undeploy", request -> { }, "deployment", name);
                management.execute("remove", request -> { }, "deployment", name);
            }
        }
    }

    private static WebArchive withMessage(String name) {
        return withMessage(name, SOURCE.formatted("jdbc/lockstep"));
    }

    private static WebArchive withMessage(String name, String dataSource) {
        return page(name).addClass(Message.class).addAsResource(new StringAsset(UNIT.formatted(dataSource)), "META-INF/persistence.xml");
    }

    /** WildFly binds an application's own names late, so its unit must start late, too. */
    private static WebArchive withOwnName(String name, String definition) {
        String unit = UNIT.formatted(SOURCE.formatted("java:app/mail"))
            .replace("<properties>", "<properties><property name='jboss.as.jpa.classtransformer' value='false'/>"
                + "<property name='wildfly.jpa.twophasebootstrap' value='false'/>");
        return page(name).addClass(Message.class).addAsResource(new StringAsset(unit), "META-INF/persistence.xml")
            .setWebXML(new StringAsset("<web-app xmlns='https://jakarta.ee/xml/ns/jakartaee' version='6.0'>" + definition + "</web-app>"));
    }

    private static WebArchive withFlyway() {
        return page("flyway.war").addClass(Migrations.class).merge(LockstepArchive.plain(), Filters.include(".*/flyway-[^/]*"))
            .addAsManifestResource(new StringAsset("Dependencies: com.fasterxml.jackson.core.jackson-databind\n"), "MANIFEST.MF")
            .addAsResource(new StringAsset("create table reservation (id int)"), "db/migration/V1__reservations.sql");
    }

    private static WebArchive page(String name) {
        return ShrinkWrap.create(WebArchive.class, name).add(new StringAsset(name), "index.html");
    }
}
