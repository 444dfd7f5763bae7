package dev.lockstep.peak;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.peak.shop.ShopServlet;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.SqlSession;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.worker.BesideArchive;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/** The application of {@code peak.shop}. */
record Shop(Http application, Broker lockstep, TestDatabase database) {
    static final boolean ON_PAYARA = "payara".equals(System.getProperty("test.server"));
    private static final String UNIT = """
        <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
          <persistence-unit name="peak"><jta-data-source>jdbc/lockstep</jta-data-source></persistence-unit>
        </persistence>""";

    Shop {
        database.execute("create table if not exists public.peak_sale (id text primary key, queue text)");
    }

    static Shop ofTestServer() {
        return new Shop(Http.to(Integer.getInteger("test.http.port")), Broker.ofTestServer(), TestDatabase.ofTestServer());
    }

    static WebArchive archive() {
        return BesideArchive.named("peak.war").addPackage(ShopServlet.class.getPackage())
            .addAsResource(new StringAsset(UNIT), "META-INF/persistence.xml");
    }

    /** A new queue with one sale. */
    String queue() {
        String queue = Broker.unique("peak");
        assertEquals("ok", run(queue, "persist flush apply commit status").join());
        return queue;
    }

    /** Starts a request of {@link ShopServlet}. */
    CompletableFuture<String> run(String queue, String script) {
        return application.sendAsync("POST", "/peak/run?queue=" + queue + "&script=" + script.replace(' ', ','), "")
            .thenApply(Http.Response::text);
    }

    /** Starts clients at once, each of which sends two requests in turn. */
    List<CompletableFuture<String>> burst(int clients, String queue, String script) {
        return Stream.generate(() -> run(queue, script)).limit(clients)
            .flatMap(first -> Stream.of(first, first.thenCompose(any -> run(queue, script)))).toList();
    }

    /** Holds the partition until some of the clients have waited for it in the database for four seconds. */
    void assertAllWaitForAHolder(int clients, int inDatabase, String script) {
        String queue = queue();
        List<CompletableFuture<String>> requests;
        try (SqlSession holder = SqlSession.open(database)) {
            holder.run("select from lockstep.partition p join lockstep.queue q on q.id = p.queue_id where q.name = ? for update of p",
                queue);
            requests = burst(clients, queue, script);
            await().until(() ->
                database.number("select count(*) from pg_locks where waitstart < clock_timestamp() - interval '4 s'") >= inDatabase);

            assertEquals(201, lockstep.push(queue + "-other", "p", "t", 1).status());
            assertEquals(200, lockstep.http().get("/health").status());
        }
        assertNoneFails(requests);
        assertSales(2 * clients + 1, queue);
    }

    static void assertNoneFails(List<CompletableFuture<String>> requests) {
        assertEquals(Map.of("ok", (long) requests.size()),
            requests.stream().collect(Collectors.groupingBy(CompletableFuture::join, Collectors.counting())));
    }

    /** Each sale has its message, and each message its sale. */
    void assertSales(int count, String queue) {
        List<String> sales = database.texts("select id from public.peak_sale where queue = ?", queue).stream().sorted().toList();
        assertEquals(count, sales.size());
        assertEquals(sales, messages(queue, "p"));
    }

    /** The transactionIds in the partitions that match, sorted. */
    List<String> messages(String queue, String partitions) {
        return database.texts("""
            select m.transaction_id from lockstep.message m join lockstep.partition p on p.id = m.partition_id
            join lockstep.queue q on q.id = p.queue_id where q.name = ? and p.name like ?""", queue, partitions).stream().sorted().toList();
    }
}
