package dev.lockstep.spring;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.client.LockstepClient;
import dev.lockstep.jms.LockstepConnectionFactory;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.testing.TestQueue;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.Message;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.messaging.handler.annotation.Header;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.annotation.TransactionManagementConfigurer;
import org.springframework.transaction.support.TransactionTemplate;

/** An application that moves from JMS to the starter, one listener at a time. */
class SpringFromJmsIT extends OnSharedServer {
    record Order(int number, String item) {
    }

    static class Listeners {
        final List<Object> got = new CopyOnWriteArrayList<>();

        @LockstepListener(queue = "${orders}")
        void order(Order order, @Header("depotId") String depot, @Header(name = "Weight", required = false) Long weight) {
            got.add(order.item() + " " + depot + " " + weight);
        }

        @LockstepListener(queue = "${texts}")
        void text(String text) {
            got.add(text);
        }
    }

    /** Neither is primary. */
    static class Managers {
        @Bean
        PlatformTransactionManager reports() {
            return new JdbcTransactionManager(TestDatabase.ofTestServer().dataSource());
        }

        @Bean
        PlatformTransactionManager shop(DataSource database) {
            return new JdbcTransactionManager(database);
        }

        @Bean
        ConnectionFactory connectionFactory(LockstepClient client) {
            return new LockstepConnectionFactory(client);
        }
    }

    static class Choice implements TransactionManagementConfigurer {
        @Autowired
        @Qualifier("shop")
        private PlatformTransactionManager shop;

        @Override
        public TransactionManager annotationDrivenTransactionManager() {
            return shop;
        }
    }

    private static final String PEN = "{\"number\": 7, \"item\": \"pen\"}";

    private final TestQueue orders = new TestQueue("retryLimit", 0);
    private final TestQueue texts = new TestQueue("retryLimit", 0);

    @SpringTest
    void listenersReadWhatAJmsTemplateSends() {
        try (ConfigurableApplicationContext context = new Application().using("Jackson").with("orders", orders.name())
                .with("texts", texts.name()).with("lockstep.jms.transactional", false)
                .start(Managers.class, Choice.class, Listeners.class)) {
            JmsTemplate jms = new JmsTemplate(context.getBean(ConnectionFactory.class));
            List<Object> got = context.getBean(Listeners.class).got;
            send(jms, orders, PEN.replace("pen", "caf\u00e9").getBytes(StandardCharsets.UTF_8), Map.of("depotId", "north", "Weight", 5L));
            send(jms, orders, "{\"number\": \"secret\"}".getBytes(StandardCharsets.UTF_8), Map.of("depotId", "north"));
            send(jms, orders, PEN.replace("pen", "caf\u00e9").getBytes(StandardCharsets.ISO_8859_1), Map.of("depotId", "north"));
            send(jms, orders, PEN, Map.of("depotId", 3));
            send(jms, orders, PEN + "\n", Map.of("depotId", true));
            await().until(() -> got.size() + orders.deadLetters().size() == 5);
            assertEquals(List.of("caf\u00e9 north 5", "pen 3 null", "pen true null"), got);
            orders.deadLetters().forEach(dead -> assertTrue(dead.path("errorMessage").asText().matches("(?!.*secret).*cannot be read as.*"),
                dead::toString));

            got.clear();
            send(jms, texts, PEN, Map.of());
            send(jms, texts, "plain", Map.of());
            send(jms, texts, new byte[] {'a'}, Map.of());
            texts.push(Map.of("not", "of JMS"));
            await().until(() -> got.size() + texts.deadLetters().size() == 4);
            assertEquals(List.of(PEN, "plain", "YQ=="), got);

            aTransactedTemplateSendsAfterTheCommit(jms, new TransactionTemplate(context.getBean("shop", PlatformTransactionManager.class)));
        }
    }

    /** The selector shows that Artemis' parser works in the version that Spring Boot chooses. */
    private static void aTransactedTemplateSendsAfterTheCommit(JmsTemplate jms, TransactionTemplate transactions) {
        TestQueue mails = new TestQueue("ordered", false);
        jms.setSessionTransacted(true);
        for (String name : List.of("undone", "other", "kept")) {
            transactions.executeWithoutResult(status -> {
                long before = mails.total();
                send(jms, mails, name, Map.of("Name", name));
                assertEquals(before, mails.total());
                if (name.equals("undone")) {
                    status.setRollbackOnly();
                }
            });
        }
        assertEquals(2, mails.total());
        jms.setReceiveTimeout(60_000);
        assertEquals("kept", jms.receiveSelectedAndConvert(mails.name(), "Name LIKE 'k%' AND JMSPriority = 4"));
    }

    private static void send(JmsTemplate jms, TestQueue queue, Object body, Map<String, Object> properties) {
        jms.convertAndSend(queue.name(), body, (Message message) -> {
            for (Map.Entry<String, Object> property : properties.entrySet()) {
                message.setObjectProperty(property.getKey(), property.getValue());
            }
            return message;
        });
    }
}
