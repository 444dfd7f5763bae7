package dev.lockstep.spring;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.testing.TestQueue;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/** The failures of one statement share a reason, because their errors begin with its SQL. */
class SpringSqlErrorsIT extends OnSharedServer {
    static class Invoices {
        @Autowired
        JdbcTemplate jdbc;

        @LockstepListener(queue = "${queue}", group = "g")
        void store(Map<String, Object> invoice) {
            jdbc.update("insert into spring_failing_invoice (id, corrects, customer, total) values (1, ?, ?, ?)", invoice.get("corrects"),
                invoice.get("customer"), invoice.get("total"));
        }
    }

    @SpringTest(BootVersion.THREE)
    void eachConstraintIsOneErrorOfTheReason() {
        TestDatabase.ofTestServer().execute("create table if not exists spring_failing_invoice (id int primary key,"
            + " corrects int references spring_failing_invoice, customer text not null, total int check (total > 0))");
        TestQueue queue = new TestQueue("retryLimit", 0);
        queue.pushAll(List.of(Map.of("customer", "Ada", "corrects", 7), Map.of("total", 1), Map.of("customer", "Ada", "total", 0),
            Map.of("customer", "Bob", "total", -1)));
        try (ConfigurableApplicationContext context = new Application().with("queue", queue.name()).start(Invoices.class)) {
            await().until(() -> queue.deadLetters().size() == 4);
        }
        Http http = Http.ofTestServer();
        String reasons = "/api/v1/dlq/reasons?queue=" + queue.name();
        String reason = URLEncoder.encode(http.get(reasons).json().at("/reasons/0/reason").asText(), StandardCharsets.UTF_8);
        JsonNode errors = http.get(reasons + "&reason=" + reason).json().path("errors");
        assertEquals(List.of("2", "1", "1"), errors.findValuesAsText("count"), errors.toString());

        http.post("/api/v1/dlq/delete", Map.of("queue", queue.name(), "errorContains", "foreign key"));
        assertEquals(3, queue.deadLetters().size());
    }
}
