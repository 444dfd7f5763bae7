package dev.lockstep.jms;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.jms.shop.ShopServlet;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.FailingCommit;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.till.Till;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/** What the application of {@code jms.shop} must do on any server whose default provider is Lockstep. */
public record MessageDrivenShop(Broker lockstep, Http applications, TestDatabase database) {
    private static final int LOAD = 300;
    private static final String SENT = """
        select trim('"' from m.payload) from lockstep.message m join lockstep.partition p on p.id = m.partition_id
        join lockstep.queue q on q.id = p.queue_id where q.name = 'shop_out' and trim('"' from m.payload) ~ ? order by 1""";

    private static final String UNIT = """
        <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
          <persistence-unit name="shop">
            <jta-data-source>jdbc/lockstep</jta-data-source><shared-cache-mode>ALL</shared-cache-mode>
          </persistence-unit>
        </persistence>""";

    public static WebArchive archive() {
        return ShrinkWrap.create(WebArchive.class, "mdb.war").addPackage(ShopServlet.class.getPackage()).addClass(Till.class)
            .addAsResource(new StringAsset(UNIT), "META-INF/persistence.xml")
            .addAsWebInfResource(new StringAsset(""), "beans.xml");
    }

    /** Runs all cases. */
    public void check(Runnable kill9, Runnable start) throws SQLException {
        database.execute("create table public.shop_call (bean text, body text, delivery int)");
        lockstep.http().post("/api/v1/configure", Map.of("queue", "shop_orders", "options", Map.of("retryLimit", 2, "leaseTime", 5)));
        undoesFailures();
        joinsTheCallersTransaction();
        countsTheTimeToLiveFromTheSend();
        selects();
        forgetsTheCacheOfALostCommit();
        outlastsACrash(kill9, start);
    }

    private void undoesFailures() {
        Stream.of("plain", "throw", "rollback", "poison").forEach(text -> push("shop_orders", null, text, "red"));
        push("shop_mails", null, "mail-throw", "red");
        await().until(() -> lockstep.http().get("/api/v1/dlq?queue=shop_orders").text().contains("ArithmeticException: told to fail"));
        awaitCalls("", "Mail mail-throw 1", "Mail mail-throw 2", "Order plain 1", "Order rollback 2", "Order throw 2");
        assertEquals(List.of("plain", "rollback", "throw"), database.texts(SENT, "^[^m]"));
        assertEquals(1, database.number("select count(*) from public.shop_call c join lockstep.message m on m.xmin = c.xmin"
            + " where c.body = 'plain'"), "the row and the message are of one transaction");
    }

    /** Changes the row without updating the cache, as a commit with a lost answer does. */
    private void forgetsTheCacheOfALostCommit() {
        database.execute(Till.TABLE + "; insert into till values ('shop')");
        push("shop_coins", null, "shop", "red");
        await().until(() -> database.number("select coins from till where name = 'shop'") == 1);
        database.execute("update till set coins = 10 where name = 'shop'");
        FailingCommit.BREAK.once(database, "till", "shop");

        push("shop_coins", null, "shop", "red");

        await().until(() -> database.number("select coins from till where name = 'shop'") != 10);
        assertEquals(11, database.number("select coins from till where name = 'shop'"));
    }

    private void joinsTheCallersTransaction() {
        push("shop_in", null, "in", "red");
        assertEquals("in1", applications.get("/mdb/rollback").text());
        assertEquals("in2", applications.get("/mdb/commit").text());
        awaitCalls("^in", "Order in2-classic 1", "Order in2-injected 1");
        assertEquals(1, lockstep.position("__QUEUE_MODE__", "shop_in", "Default"));
        assertEquals("1.50", applications.get("/mdb/ask").text());
    }

    private void countsTheTimeToLiveFromTheSend() {
        push("shop_orders", null, "slow", "red");
        List<String> popped = new ArrayList<>();
        await().untilAsserted(() -> {
            Broker.messages(lockstep.pop("shop_timed", "autoAck=true")).forEach(message -> popped.add(message.get("data").asText()));
            assertEquals(List.of("\"of in2\"", "\"of the bean\""), deadLetters("shop_timed"));
        });
        assertEquals(List.of("behind", "behind"), popped);
    }

    private List<String> deadLetters(String queue) {
        return database.texts("select d.payload from lockstep.dead_letter d join lockstep.queue q on q.id = d.queue_id"
            + " where q.name = ? and d.consumer_group !~ '^temporary' order by 1", queue);
    }

    private void selects() {
        for (String color : List.of("blue", "red")) {
            Map<String, Object> expired = Broker.item("topic.shop_news", null, null, color + "0");
            expired.putAll(Map.of("headers", Map.of("color", color, "jms-expiration", "1"), "ttlMs", 1, "delayMs", 2));
            assertEquals(201, lockstep.push(List.of(expired)).status());
        }
        await().untilAsserted(() -> assertEquals(List.of("\"red0\""), deadLetters("topic.shop_news")));
        for (String color : List.of("blue", "red")) {
            push("shop_colors", null, color + "1", color);
            push("shop_colors", color, color + "2", color);
            push("topic.shop_news", null, color + "3", color);
        }
        awaitCalls("^(blue|red)", "Archive red3 1", "News blue3 1", "News red3 1", "Red red1 1", "Red red2 1");
        assertEquals(Set.of("blue1", "blue2"), Stream.of(1, 2, 3).flatMap(any -> Broker.messages(lockstep.pop("shop_colors", "")).stream())
            .map(message -> message.get("data").asText()).collect(Collectors.toSet()));
    }

    /** The server dies while one bean waits in its transaction, and others are at work. */
    private void outlastsACrash(Runnable kill9, Runnable start) throws SQLException {
        List<String> texts = IntStream.range(1000, 1000 + LOAD).mapToObj(i -> "load" + i).toList();
        database.execute("create unique index on public.shop_call (body) where body = 'load1100'");
        try (Connection obstacle = database.open(); Statement statement = obstacle.createStatement()) {
            statement.execute("begin; insert into public.shop_call (body) values ('load1100')");
            lockstep.push(texts.stream().map(text -> Broker.item("shop_orders", text.endsWith("7") ? "group" : null, null, text)).toList());
            database.awaitWaiting(obstacle, "");
            kill9.run();
        }
        database.execute("update lockstep.lifetime set seconds = 1, ends_at = now()");
        start.run();
        // Payara counts as started before it deploys its applications
        await().atMost(Duration.ofMinutes(5)).ignoreExceptions().until(() -> lockstep.http().get("/health").status() == 200);
        await().untilAsserted(() -> assertEquals(texts, database.texts(SENT, "^load")));
        assertEquals(texts, database.texts("select body from public.shop_call where body ~ '^load' order by 1"));
        await().untilAsserted(() -> assertEquals(List.of("archive", "temporary 60"), database.texts("""
            select concat_ws(' ', split_part(g.name, '.', 1), l.seconds) from lockstep.consumer_group g
            join lockstep.queue q on q.id = g.queue_id left join lockstep.lifetime l on l.name = g.name
            where q.name = 'topic.shop_news' order by 1""")));
    }

    private void push(String queue, String partition, String text, String color) {
        Map<String, Object> item = Broker.item(queue, partition, null, text);
        item.put("headers", Map.of("color", color));
        assertEquals(201, lockstep.push(List.of(item)).status());
    }

    private void awaitCalls(String bodies, String... calls) {
        await().untilAsserted(() -> assertEquals(List.of(calls),
            database.texts("select concat_ws(' ', bean, body, delivery) from public.shop_call where body ~ ? order by 1", bodies)));
    }

    private static ConditionFactory await() {
        return Awaitility.await().atMost(Duration.ofSeconds(90));
    }
}
