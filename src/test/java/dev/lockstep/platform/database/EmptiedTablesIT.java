package dev.lockstep.platform.database;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.platform.maintenance.Switch;
import dev.lockstep.released.SlowHandler;
import dev.lockstep.released.SlowJobs;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.ServerProcess;
import dev.lockstep.testing.SqlSession;
import dev.lockstep.testing.TestDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Somebody empties all tables, as teams do between tests. The node has two cells, a handler, and a role that owns nothing. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("release")
class EmptiedTablesIT {
    private static final String DEFAULT_TENANT = "00000000-0000-0000-0000-000000000001";
    private static final String TABLES = """
        select format('%I.%I', schemaname, tablename) from pg_tables
        where schemaname in ('lockstep', 'second') and (? or tablename <> 'flyway_schema_history') order by tablename = 'queue', 1""";
    private static final String RIGHTS = "select permission from lockstep.queue_rights where grantee = 'public' order by 1";

    private final TwoRoles roles = TwoRoles.create("emptied", "emptied_node");
    private final TestDatabase database = roles.database();
    private final ServerProcess node = ServerProcess.named("emptied").on(database).with("LOCKSTEP_MIGRATE", "false")
        .with("LOCKSTEP_PG_USER", roles.node()).with("LOCKSTEP_PG_PASSWORD", TwoRoles.PASSWORD).with("LOCKSTEP_CELLS", "second")
        .with("QUEEN_TENANCY_HEADER", "true").with("QUEEN_KV_TRUSTED_PROXY", "1").with("LOCKSTEP_ENTRY_MAX_BYTES", "4096");

    @BeforeAll
    void start() {
        migrate();
        node.deploying(SlowJobs.war()).start();
        database.execute("select lockstep.revoke_queue('consume', '*', 'public')");
        // this reads what the node polls
        assertEquals(200, node.http().post("/api/v1/system/maintenance", Map.of("enabled", false)).status());
    }

    @AfterAll
    void stop() {
        node.close();
    }

    @Order(1)
    @ParameterizedTest
    @CsvSource({"truncate, false", "delete, false", "truncate, true", "delete, true"})
    void aRunningNodeGoesOn(String how, boolean withHistory) {
        empty(how, withHistory);

        assertWorks();
        assertEquals(List.of("write-only"), database.texts(RIGHTS));
        try (SqlSession session = SqlSession.open(roles.asNode())) {
            assertEquals("22023", session.attempt("select lockstep.push('orders', repeat('1', 4097))"));
        }
        roles.asNode().execute("select lockstep.push('orders', '7')");
        await().until(() -> pop(DEFAULT_TENANT, "orders"), List.of("7")::equals);
    }

    @Order(2)
    @Test
    void aSwitchThatIsSetAtOnceIsStored() {
        empty("truncate", false);

        assertEquals(200, node.http().post("/api/v1/system/maintenance", Map.of("enabled", true)).status());

        assertEquals("t", database.text("select is_on from lockstep.system_switch where name = 'push_maintenance'"));
        assertEquals(200, node.http().post("/api/v1/system/maintenance", Map.of("enabled", false)).status());
    }

    /** The node remembers that the first queue and its partition have a message. Then another queue gets their ids. */
    @Order(3)
    @Test
    void aPopGetsNothingOfAQueueThatHasTakenOverItsIds() {
        String tenant = UUID.randomUUID().toString();
        emptySecondCellFor(tenant);
        assertEquals(List.of(), pop(tenant, "first"));
        push(tenant, "first", 1);

        emptySecondCellFor(tenant);
        push(tenant, "other", 2);
        assertEquals("other", database.text("select name from second.queue where id = 1"));

        assertEquals(List.of(), pop(tenant, "first"));
        assertEquals(List.of("2"), pop(tenant, "other"));
        await().until(() -> pop(tenant, "first").isEmpty() && database.number("select count(*) from second.queue") == 2);
    }

    @Order(3)
    @ParameterizedTest
    @CsvSource({"namespace=shop, namespace=bank", "task=orders, task=payments"})
    void aPopOfSeveralQueuesGetsNothingOfAnotherThatHasTakenOverTheirIds(String first, String other) {
        String tenant = UUID.randomUUID().toString();
        emptySecondCellFor(tenant);
        push(tenant, "shop.orders", 1);
        push(tenant, "shop.orders", 2);
        assertEquals(List.of("1"), popAt(tenant, "?batch=1&autoAck=true&" + first));

        emptySecondCellFor(tenant);
        push(tenant, "bank.payments", 3);

        assertEquals(List.of(), popAt(tenant, "?autoAck=true&" + first));
        assertEquals(List.of("3"), popAt(tenant, "?autoAck=true&" + other));
        push(tenant, "shop.orders", 4);
        assertEquals(List.of("4"), popAt(tenant, "?wait=true&autoAck=true&" + first));
    }

    @Order(4)
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        message rename payload to text | message rename text to payload | table message lacks the column payload
        timer rename due_at to due     | timer rename due to due_at     | table timer lacks the column due_at
        reservation rename to other    | other rename to reservation    | table reservation is missing""")
    void withoutAColumnItIsUnhealthyAndNamesIt(String damage, String repair, String reason) {
        empty("truncate", false);
        retryAfterDeadlock("alter table lockstep." + damage);
        try {
            Response health = node.http().get("/health");
            assertEquals(503, health.status());
            assertTrue(health.json().get("reason").asText().contains(reason), health::text);
            assertEquals(503, node.management().get("/health/ready").status());
        } finally {
            retryAfterDeadlock("alter table lockstep." + repair);
        }
        assertWorks();
    }

    @Order(4)
    @Test
    void aFurtherColumnOrANewTableWithTheSameColumnsIsFine() {
        empty("truncate", false);
        retryAfterDeadlock("""
            alter table lockstep.message add remark text;
            alter table lockstep.reservation rename to former;
            create table lockstep.reservation (like lockstep.former including all);
            alter table lockstep.reservation owner to %s;
            grant select, insert, update, delete on lockstep.reservation to %s""".formatted(roles.owner(), roles.quotedNode()));

        assertWorks();
    }

    @Order(5)
    @Test
    void withoutItsTablesItIsUnhealthyAndNamesARemedyThatWorks() {
        retryAfterDeadlock("drop schema lockstep cascade");

        Response health = node.http().get("/health");
        assertEquals(503, health.status());
        assertTrue(health.json().get("reason").asText().contains("lockstep migrate"), health::text);

        migrate();
        assertWorks();
    }

    @Order(6)
    @Test
    void aNodeStartsOnEmptyTablesAndGuessesNoRights() throws IOException {
        node.kill9();
        empty("truncate", true);
        migrate();

        node.start();

        assertWorks();
        assertEquals(List.of(), database.texts(RIGHTS));
        assertTrue(Files.readString(node.log()).contains("their rights with grant_queue"));
        database.execute("select lockstep.grant_queue('write-only', '*', 'public')");
        roles.asNode().execute("select lockstep.push('orders', '7')");
    }

    private void assertWorks() {
        String tenant = UUID.randomUUID().toString();
        assign(tenant);
        for (String one : List.of(DEFAULT_TENANT, tenant)) {
            push(one, "orders", 1);
            assertEquals(List.of("1"), pop(one, "orders"));
        }
        push(DEFAULT_TENANT, SlowHandler.QUEUE, 0);
        await().until(() -> SlowJobs.attemptsOfHandlers(node).equals(List.of("1")));
        for (String cell : List.of("lockstep", "second")) {
            await().until(() -> database.texts("select name from " + cell + ".system_switch")
                .containsAll(Stream.of(Switch.values()).map(Switch::column).toList())
                && database.number("select count(*) from " + cell + ".intake_limit") == 1);
        }
        assertEquals(200, node.http().get("/health").status());
        await().until(() -> node.management().get("/health/ready").status() == 200);
    }

    private void migrate() {
        new SeparateMigration(database.dataSource(), Settings.of(Map.of("LOCKSTEP_CELLS", "second")), any -> { })
            .migrate(List.of(roles.node()));
    }

    private void empty(String how, boolean withHistory) {
        List<String> tables = database.texts(TABLES, withHistory);
        retryAfterDeadlock(how.equals("truncate") ? "truncate " + String.join(", ", tables) + " restart identity"
            : tables.stream().map(table -> "delete from " + table).collect(Collectors.joining(";")));
    }

    private void emptySecondCellFor(String tenant) {
        retryAfterDeadlock("truncate " + database.texts(TABLES, false).stream().filter(table -> table.startsWith("second."))
            .collect(Collectors.joining(", ")) + " restart identity");
        assign(tenant);
    }

    /** Such a statement locks the tables in another order than the node's jobs. */
    private void retryAfterDeadlock(String sql) {
        await().ignoreExceptionsMatching(failure -> DatabaseFailure.of(failure) == DatabaseFailure.CONTENTION)
            .untilAsserted(() -> database.execute(sql));
    }

    private void assign(String tenant) {
        Response assigned = node.http().put("/api/v1/cells/second/tenants/" + tenant, Map.of());
        assertEquals(200, assigned.status(), assigned::text);
    }

    private void push(String tenant, String queue, int payload) {
        Response pushed = call(tenant, "POST", "/api/v1/push", Map.of("items", List.of(Broker.item(queue, "p", null, payload))));
        assertEquals(201, pushed.status(), pushed::text);
    }

    private List<String> pop(String tenant, String queue) {
        return popAt(tenant, "/queue/" + queue + "?autoAck=true");
    }

    private List<String> popAt(String tenant, String path) {
        return Broker.messages(call(tenant, "GET", "/api/v1/pop" + path, null)).stream()
            .map(message -> message.get("data").toString()).toList();
    }

    private Response call(String tenant, String method, String path, Object body) {
        return node.http().send(method, path, body, Map.of("x-queen-tenant", tenant));
    }
}
