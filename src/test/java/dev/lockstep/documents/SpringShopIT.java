package dev.lockstep.documents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.testing.FreePorts;
import dev.lockstep.testing.HaProxy;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.ServerProcess;
import dev.lockstep.testing.ShortRun;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.testing.Tokens;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Builds docs/spring-shop, which runs its own tests. Then it kills PostgreSQL, Lockstep and the shop, while customers go on ordering. The
 * shop has only {@code consume} and {@code write-only} on its queues: in the database, and in its token, which counts from the restart on.
 * The restarted shop calls through HAProxy, which makes it the default tenant.
 */
@Tag("release")
class SpringShopIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final String LEAST_RIGHTS = """
        create role shop login password 'secret'; grant create on schema public to shop; grant usage on schema lockstep to shop;
        grant execute on function lockstep.push, lockstep.ack to shop;
        select lockstep.grant_queue(name, 'spring-*', 'shop'), lockstep.revoke_queue(name, '*', 'public')
        from unnest(array['consume', 'write-only']) name""";

    private static Path built;

    private final int port = FreePorts.next();
    private final Http http = Http.to(port);
    private final Set<String> confirmed = ConcurrentHashMap.newKeySet();
    private final ScheduledExecutorService customers = Executors.newScheduledThreadPool(2);
    private ServerProcess lockstep;
    private TestDatabase database;
    private Process shop;
    private HaProxy proxy;
    /** Customers stop at so many confirmed orders, so that a slow machine gets no backlog. */
    private volatile int wanted;

    @BeforeAll
    static void build() throws IOException, InterruptedException {
        ExampleBuild build = new ExampleBuild("spring-shop");
        String log = build.verifyExample("-Dlockstep.archive=" + System.getProperty("test.distribution"));
        assertTrue(log.contains("Tests run: 3, Failures: 0, Errors: 0, Skipped: 0"), log);
        built = build.example().resolve("target");
    }

    @AfterEach
    void stop() {
        customers.shutdownNow();
        if (shop != null) {
            shop.destroyForcibly().onExit().join();
        }
        if (proxy != null) {
            proxy.close();
        }
        ServerProcess.closeShared();
    }

    @Test
    void eachOrderIsPaidOnceAndGetsOneReceipt(@TempDir Path folder) throws Exception {
        lockstep = ServerProcess.shared();
        database = lockstep.database();
        database.execute(LEAST_RIGHTS);
        startShop(lockstep.httpPort());
        await(() -> health().equals("UP"));
        proxy = new HaProxy(folder, Map.of("eu1", lockstep.httpPort(), "eu2", lockstep.httpPort(),
            "us1", FreePorts.next(), "us2", FreePorts.next()));
        for (int i = 0; i < 2; i++) {
            customers.scheduleWithFixedDelay(this::order, 0, 20, TimeUnit.MILLISECONDS);
        }
        awaitMoreReceipts();

        try (Connection held = holdAListener()) {
            lockstep.postgres().kill9();
            await(() -> !held.isValid(1));
        }
        awaitMoreReceipts();

        try (Connection held = holdAListener()) {
            lockstep.kill9();
            int enough = orderMore(10);
            await(() -> confirmed.size() >= enough);
            assertEquals("DOWN", health());
            shop.destroyForcibly().onExit().join();
            held.rollback();
        }
        startShop(proxy.port());
        lockstep.with("LOCKSTEP_JWT_ENABLED", "true").with("LOCKSTEP_JWT_SECRET", Tokens.SECRET).with("LOCKSTEP_JWT_QUEUE_ROLES", "true")
            .with("LOCKSTEP_TENANCY_HEADER", "true").with("LOCKSTEP_TRUSTED_PROXY", "true").start();
        assertEquals(401, lockstep.http().get("/api/v1/dlq").status());
        awaitMoreReceipts();

        customers.shutdown();
        assertTrue(customers.awaitTermination(LIMIT.toSeconds(), TimeUnit.SECONDS));
        await(() -> database.number("select count(*) from shop_order where id not in (select order_id from shop_receipt)") == 0
            && pending("spring-payments") + pending("spring-receipts") == 0);
        assertTrue(database.texts("select id from shop_order").containsAll(confirmed));
        assertEquals(List.of(), database.texts("select id from shop_order where paid <> total"));
        assertEquals(database.texts("select id from shop_order order by 1"),
            database.texts("select order_id from shop_receipt order by 1"));
        for (String queue : List.of("spring-payments", "spring-receipts")) {
            assertEquals("[]", reader().get("/api/v1/dlq?queue=" + queue).json().get("messages").toString());
        }
        await(() -> health().equals("UP"));
    }

    private void startShop(int lockstepPort) throws IOException {
        List<String> command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java"));
        command.addAll(ShortRun.OPTIONS);
        command.addAll(List.of("-jar", built.resolve("spring-shop.jar").toString(), "--server.port=" + port, "--server.address=localhost",
            "--spring.profiles.active=server",
            "--lockstep.url=http://127.0.0.1:" + lockstepPort, "--lockstep.listener.lease-seconds=3",
            "--spring.datasource.url=" + database.url(), "--spring.datasource.username=shop", "--spring.datasource.password=secret",
            "--lockstep.token=" + token("consume:spring-*", "write-only:spring-*")));
        shop = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(Redirect.appendTo(log().toFile())).start();
    }

    private void order() {
        if (confirmed.size() >= wanted) {
            return;
        }
        try {
            Http.Response response = http.post("/orders?total=12.50&customer=c" + ThreadLocalRandom.current().nextInt(20), "");
            if (response.status() == 200) {
                confirmed.add(response.json().get("id").asText());
            }
        } catch (UncheckedIOException e) {
            // the shop is away, and the order may or may not be stored
        }
    }

    /** Returns when a listener has acked a message, and waits for the returned connection before it can commit. */
    private Connection holdAListener() throws SQLException {
        Connection holder = database.open();
        holder.setAutoCommit(false);
        try (Statement statement = holder.createStatement()) {
            statement.execute("lock table shop_receipt in share mode");
        }
        orderMore(30);
        database.awaitWaiting(holder, "");
        return holder;
    }

    private int orderMore(int orders) {
        wanted = confirmed.size() + orders;
        return wanted;
    }

    private void awaitMoreReceipts() {
        int enough = orderMore(20);
        await(() -> confirmed.size() >= enough && database.number("select count(*) from shop_receipt") >= enough);
    }

    private long pending(String queue) {
        return reader().get("/api/v1/resources/queues/" + queue + "/depth").json().get("pending").asLong();
    }

    private Http reader() {
        return lockstep.http().withToken(token("read-only"));
    }

    private static String token(String... roles) {
        return Tokens.secret("HS256", Tokens.SECRET).of(Map.of("roles", List.of(roles), "tenant", "shop-eu"));
    }

    private String health() {
        return http.get("/actuator/health").json().at("/components/lockstep/status").asText();
    }

    private void await(Callable<Boolean> condition) {
        Awaitility.await("see " + log()).atMost(LIMIT).pollInterval(Duration.ofMillis(250)).ignoreExceptions()
            .failFast(() -> !shop.isAlive()).until(condition);
    }

    private static Path log() {
        return built.resolve("shop.log");
    }
}
