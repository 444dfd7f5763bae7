package dev.lockstep.spring;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Leases;
import dev.lockstep.testing.SqlSession;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.testing.Tier;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Scanner;
import java.util.UUID;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.messaging.handler.annotation.SendTo;
import org.springframework.transaction.support.TransactionTemplate;

/** A shop that uses only {@code JmsTemplate} and {@code @JmsListener} is killed under load, and keeps its books. */
class SpringJmsCrashIT extends OnSharedServer {
    public static class Shop {
        @Autowired
        private JdbcTemplate jdbc;

        public static void main(String[] arguments) {
            ConfigurableApplicationContext context = start(arguments[0]);
            // the test's end closes this stream, however the test ends
            new Thread(() -> {
                new Scanner(System.in, StandardCharsets.UTF_8).hasNext();
                Runtime.getRuntime().halt(1);
            }).start();
            while (context.isActive()) {
                context.getBean(TransactionTemplate.class).executeWithoutResult(status -> {
                    String order = UUID.randomUUID().toString();
                    context.getBean(JmsTemplate.class).convertAndSend(arguments[0] + "-payments", order);
                    context.getBean(Shop.class).book("order", order);
                });
            }
        }

        static ConfigurableApplicationContext start(String name) {
            return new Application().withJms().with("name", name).start(Shop.class);
        }

        /** The pause widens the gaps between a row, a send and a commit. */
        void book(String kind, String order) {
            jdbc.update("insert into jms_book select ?, ? from pg_sleep(0.02)", kind, order);
        }

        @JmsListener(destination = "${name}-payments", concurrency = "3")
        @SendTo("${name}-receipts")
        String pay(String order) {
            book("payment", order);
            return order;
        }

        @JmsListener(destination = "${name}-receipts", concurrency = "3")
        void confirm(String order) {
            book("receipt", order);
        }
    }

    private final TestDatabase database = TestDatabase.ofTestServer();
    private final String name = Broker.unique("shop");

    @SpringTest(BootVersion.THREE)
    void everyOrderHasOnePaymentAndOneReceipt() throws Exception {
        database.execute("drop table if exists jms_book; create table jms_book (kind text, id text)");
        for (int kills = Tier.repeats() ? 5 : 2; kills > 0; kills--) {
            int before = book("receipt").size();
            Process shop = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:TieredStopAtLevel=1",
                "-Dtest.http.port=" + Integer.getInteger("test.http.port"), "-cp", BootVersion.classPath(), Shop.class.getName(), name)
                .redirectErrorStream(true).redirectOutput(Path.of(System.getProperty("test.build.directory"), "jms-shop.log").toFile())
                .start();
            try {
                await().atMost(Duration.ofMinutes(2)).until(() -> book("receipt").size() >= before + 40);
            } finally {
                shop.destroyForcibly().waitFor();
            }
        }
        List<String> queues = List.of(name + "-payments", name + "-receipts");
        queues.forEach(Leases::end);
        try (ConfigurableApplicationContext context = Shop.start(name)) {
            for (String queue : queues) {
                SqlSession.awaitMoved(database, queue);
                await().atMost(Duration.ofMinutes(3)).until(() -> Broker.ofTestServer().http()
                    .get("/api/v1/resources/queues/" + queue + "/depth").json().get("pending").asLong() == 0);
            }
            assertTrue(context.isActive());
        }
        assertEquals(book("order"), book("payment"));
        assertEquals(book("order"), book("receipt"));
    }

    private List<String> book(String kind) {
        return database.texts("select id from jms_book where kind = ? order by 1", kind);
    }
}
