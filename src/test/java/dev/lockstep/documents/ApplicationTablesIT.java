package dev.lockstep.documents;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.documents.tables.Message;
import dev.lockstep.documents.tables.Migrations;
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
import org.jboss.shrinkwrap.api.Filters;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** With the manual's own SQL, the tables of applications stay apart from Lockstep's. Its roles need their own PostgreSQL. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ApplicationTablesIT {
    private static final String WARNING = "can replace Lockstep's tables";
    private static final String UNIT = """
        <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
          <persistence-unit name="mail">
            <jta-data-source>jdbc/lockstep</jta-data-source>
            <properties><property name="jakarta.persistence.schema-generation.database.action" value="drop-and-create"/></properties>
          </persistence-unit>
        </persistence>""";
    private static final String TABLES = "select tablename from pg_tables where schemaname = 'shop' order by 1";

    private final ServerProcess node = ServerProcess.named("application-tables").withOwnPostgres()
        .with("LOCKSTEP_PG_USER", "lockstep").with("LOCKSTEP_PG_PASSWORD", "secret");
    private final TestDatabase database = node.database();
    private final Broker broker = new Broker(node.http());

    @BeforeAll
    void start() throws IOException {
        database.execute(sql("docs/production.md", "create role lockstep "));
        node.running(LockstepArchive.fileWithJobControl()).start();
    }

    @AfterAll
    void stop() {
        node.close();
    }

    @Order(1)
    @Test
    void flywayAndAnEntityCalledMessageGetTheApplicationsSchema() throws IOException {
        broker.push("orders", "p", null, "kept");

        deploy(withFlyway());
        deploy(withMessage());

        assertEquals(List.of("flyway_schema_history", "message", "reservation"), database.texts(TABLES));
        assertEquals("kept", broker.drain("orders").get(0).get("data").asText());
        assertEquals(200, node.http().get("/health").status());
        assertEquals(0, warningsAfterACheck());
    }

    @Order(2)
    @Test
    void anEarlierInstallationIsWarnedOnceAndCanMoveItsTables() throws IOException {
        undeploy("flyway.war", "mail.war");
        reconnectAfter("drop schema shop cascade; alter role lockstep reset search_path");
        assertEquals(0, warningsAfterACheck());

        assertThrows(AssertionError.class, () -> deploy(withFlyway()));
        deploy(page("first.war"));
        assertEquals(1, warningsAfterACheck());
        deploy(page("second.war"));
        assertEquals(1, warningsAfterACheck());
        TestDatabase asNode = as("lockstep");
        assertEquals("lockstep", asNode.text("select current_schema()"), "the node changes no search path");

        asNode.execute("create sequence orders_seq; create table orders (id bigint primary key, line serial)");
        asNode.execute("insert into orders values (0)");
        database.execute(sql("docs/upgrading.md", "create schema shop "));
        asNode.execute("insert into orders values (nextval('orders_seq'))");
        assertEquals(2, database.number("select max(line) from shop.orders"));
    }

    @Order(3)
    @Test
    void aNodeWhoseTableWasReplacedIsUnhealthy() throws IOException {
        reconnectAfter("alter role lockstep reset search_path");

        deploy(withMessage());

        Response health = node.http().get("/health");
        assertEquals(503, health.status());
        assertTrue(health.json().get("reason").asText().contains("table message lacks"), health::text);
    }

    @Order(4)
    @ParameterizedTest
    @CsvSource({"docs/install.md, create role lockstep , lockstep lockstep_node",
        "docs/security.md, create role lockstep_a , lockstep_a lockstep_b"})
    void everyRoleOfTheManualHasTheApplicationsSchemaFirst(String page, String start, String roles) throws IOException {
        node.kill9();
        if (page.contains("install")) {
            database.execute("drop owned by lockstep cascade; drop role lockstep");
        }
        database.execute(sql(page, start));

        for (String role : roles.split(" ", -1)) {
            assertEquals("{shop,public}", as(role).text("select current_schemas(false)::text"), role);
        }
    }

    private TestDatabase as(String role) {
        return TestDatabase.at(database.url() + "?user=" + role + "&password=secret");
    }

    private static String sql(String page, String start) throws IOException {
        return Pattern.compile("(?s)```sql\n(" + start + ".*?)```").matcher(Files.readString(Path.of(page))).results().findFirst()
            .orElseThrow(() -> new AssertionError(page + " has no SQL that begins with " + start)).group(1).replace("…", "secret");
    }

    private long warningsAfterACheck() throws IOException {
        new BackgroundJobs(node.http()).runOnce("application-check");
        return Files.readAllLines(node.log()).stream().filter(line -> line.contains(WARNING)).count();
    }

    private void reconnectAfter(String sql) throws IOException {
        database.execute(sql);
        try (Management management = Management.of(node.managementPort())) {
            management.execute("flush-all-connection-in-pool", request -> { }, "subsystem", "datasources", "data-source", "LockstepDS");
        }
        await().atMost(Duration.ofMinutes(1)).until(() -> node.http().get("/health").status() == 200);
    }

    private void deploy(WebArchive application) throws IOException {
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

    private static WebArchive withMessage() {
        return page("mail.war").addClass(Message.class).addAsResource(new StringAsset(UNIT), "META-INF/persistence.xml");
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
