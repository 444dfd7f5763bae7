package dev.lockstep.spring;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.client.LockstepClient;
import dev.lockstep.step.Json;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.TestQueue;
import dev.lockstep.worker.spi.Message;
import dev.lockstep.worker.spi.Mode;
import dev.lockstep.worker.spi.QueueDefinition;
import dev.lockstep.worker.spi.Scheduled;
import java.net.URI;
import java.time.DayOfWeek;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.messaging.handler.annotation.Header;
import org.springframework.messaging.handler.annotation.Headers;

/** Listeners as they are written with Spring for Apache Kafka or Spring AMQP. */
class SpringConventionsIT extends OnSharedServer {
    record Payment(long amountInCents) {
    }

    record Envelope(JsonNode anyContent) {
    }

    static class Recording {
        final List<Object> calls = new CopyOnWriteArrayList<>();
    }

    static class Mapped extends Recording {
        @LockstepListener(queue = "${queue}", group = "g")
        void pay(Message message, Json json) {
            calls.add(List.of(message.as(Payment.class).amountInCents(), json.as(Payment.class).amountInCents(),
                CompletableFuture.supplyAsync(() -> message.as(Payment.class)).join().amountInCents(),
                message.as(JsonNode.class).path("amount_in_cents").asLong()));
        }
    }

    static class Reading extends Recording {
        @LockstepListener(queue = "${queue}", group = "g", mode = Mode.REGULAR)
        void pay(Message message) {
            calls.add(message.as(Payment.class));
        }
    }

    static class Batches extends Recording {
        @LockstepListener(queue = "${queue}", group = "g", messagesPerTransaction = "${most:16}")
        void pay(List<Payment> payments) {
            calls.add(payments.stream().map(Payment::amountInCents).toList());
        }
    }

    static class BatchesByProperty extends Recording {
        @LockstepListener(queue = "${queue}", group = "g")
        void pay(List<Payment> payments) {
            calls.add(payments.stream().map(Payment::amountInCents).toList());
        }
    }

    @QueueDefinition(name = "#{@environment.getProperty('queue')}", options = "retryLimit=#{3 + 4}")
    @Scheduled(name = "#{'${queue}'}", cron = "#{'${cron}'}", payload = "#{6 * 7}")
    static class Expressions extends Recording {
        @LockstepListener(queue = "#{@environment.getProperty('queue')}", group = "${group:g}", concurrency = "#{1 + 1}",
            retryDelay = "#{T(java.time.Duration).ofSeconds(2)}", leaseAhead = "OFF")
        void run(int payload) {
            calls.add(payload);
        }
    }

    static class Filtered extends Recording {
        @LockstepListener(queue = "${queue}", group = "${group:g}", where = "${where}")
        void run(int payload) {
            calls.add(payload);
        }
    }

    static class WithHeaders extends Recording {
        @LockstepListener(queue = "${queue}", group = "g")
        void run(@Header("region") String region, String payload, @Header(name = "size", defaultValue = "1") int size,
                 @Header("note") Optional<String> note, @Header(name = "day", required = false) DayOfWeek day,
                 @Headers Map<String, String> all) {
            calls.add(region + " " + payload + " " + size + " " + note.orElse("-") + " " + day + " " + all.size());
        }
    }

    private final TestQueue queue = new TestQueue("retryLimit", 0);
    private final Application application = new Application().with("queue", queue.name());

    private List<Object> callsOf(ConfigurableApplicationContext context) {
        await().until(() -> queue.depth("g") == 0);
        return context.getBean(Recording.class).calls;
    }

    private List<String> errors() {
        return queue.deadLetters().stream().map(letter -> letter.path("errorMessage").asText()).sorted().toList();
    }

    @SpringTest
    void theApplicationsMapperConvertsAllPayloads() {
        application.using("Jackson").with("spring.jackson.property-naming-strategy", "SNAKE_CASE");
        try (ConfigurableApplicationContext context = application.start(Mapped.class)) {
            queue.push(Map.of("amount_in_cents", 5));
            queue.push(Map.of("amount_in_cents", "secret"));
            LockstepClient client = context.getBean(LockstepClient.class);
            client.apply(new Step().push(queue.name(), new Payment(7)));
            assertEquals(List.of(List.of(5L, 5L, 5L, 5L), List.of(7L, 7L, 7L, 7L)), callsOf(context));
            assertTrue(errors().get(0).contains("cannot be read as") && !errors().get(0).contains("secret"), errors().toString());

            Envelope tree = new Envelope(new Json("{\"a\":[0.1234567890123456789012]}").tree());
            Json written = Push.to("any", tree).payload();
            assertEquals("{\"any_content\":{\"a\":[0.1234567890123456789012]}}", written.text());
            assertEquals(1, written.as(Envelope.class).anyContent().path("a").size());
            assertEquals(new Payment(9), new Json("{\"amountInCents\":9}").as(Payment.class), "as the stored value of a key is read");
        }
        assertEquals("{\"amountInCents\":1}", Push.to("any", new Payment(1)).payload().text());
    }

    @SpringTest
    void aListenerKeepsItsMapperBesideAnotherApplication() {
        application.using("Jackson").with("spring.jackson.property-naming-strategy", "SNAKE_CASE");
        try (ConfigurableApplicationContext context = application.start(Reading.class);
                ConfigurableApplicationContext later = new Application().using("Jackson").start()) {
            later.getBean(LockstepClient.class).apply(new Step().push(queue.name(), Map.of("amount_in_cents", 8)));
            assertEquals(List.of(new Payment(8)), callsOf(context));
        }
    }

    @SpringTest
    void aListOfPayloadsIsABatchAndAnArrayStillFillsTheList() {
        queue.pushAll(List.of(new Payment(1), new Payment(2), new Payment(3)));
        try (ConfigurableApplicationContext context = application.start(Batches.class)) {
            assertEquals("[[1, 2, 3]]", callsOf(context).toString());
            queue.pushAll(List.of(List.of(new Payment(4), new Payment(5)), List.of(), new Payment(6)));
            assertEquals("[[1, 2, 3], [4, 5], [], [6]]", callsOf(context).toString());
            queue.pushAll(List.of(new Payment(7), "no payment", new Payment(8)));
            assertEquals("[[1, 2, 3], [4, 5], [], [6], [7], [8]]", callsOf(context).toString());
        }
        queue.pushAll(List.of(new Payment(9), new Payment(10)));
        try (ConfigurableApplicationContext context = application.with("most", 1).start(Batches.class)) {
            assertEquals("[[9], [10]]", callsOf(context).toString());
        }
        queue.push(new Payment(11));
        application.with("lockstep.listener.messagesPerTransaction", 1);
        try (ConfigurableApplicationContext context = application.start(BatchesByProperty.class)) {
            assertEquals("[[11]]", callsOf(context).toString());
        }
        assertEquals(1, errors().size());
    }

    @SpringTest
    void attributesMayBeExpressions() {
        LockstepClient client = new LockstepClient(URI.create(Application.SERVER));
        application.with("cron", "-").start(Expressions.class).close();
        assertEquals(404, Broker.ofTestServer().http().get("/api/v1/schedules/" + queue.name()).status());
        try {
            try (ConfigurableApplicationContext context = application.with("cron", "@yearly").start(Expressions.class)) {
                assertEquals(200, Broker.ofTestServer().http().post("/api/v1/schedules/" + queue.name() + "/run", null).status());
                assertEquals(List.of(42), callsOf(context));
                assertEquals(7, client.options(queue.name()).orElseThrow().tree().path("retryLimit").asInt());
            }
            application.with("group", "#{@missing.name}").assertRefused("#{@missing.name} cannot be evaluated", Expressions.class);
            application.with("group", "#{{'a', 'b'}}").assertRefused("one value, not a list", Expressions.class);
        } finally {
            client.deleteSchedule(queue.name());
        }
    }

    @SpringTest
    void aChangedFilterStopsTheStartUntilTheGroupHasIt() {
        queue.pushAll(List.of(1, 2));
        try (ConfigurableApplicationContext context = application.with("where", "data = 2").start(Filtered.class)) {
            assertEquals(List.of(2), callsOf(context));
        }
        application.with("where", "data = 3").assertRefused("POST /api/v1/consumer-groups/{group}/subscription changes it", Filtered.class);
        Broker.ofTestServer().http().post("/api/v1/consumer-groups/g/subscription", Map.of("queue", queue.name(), "where", "data == 3"));
        queue.pushAll(List.of(2, 3));
        try (ConfigurableApplicationContext context = application.start(Filtered.class)) {
            assertEquals(List.of(3), callsOf(context));
        }
        application.with("where", "").assertRefused("Repeat that filter in the code, or send a blank where", Filtered.class);
        Broker.ofTestServer().http().post("/api/v1/consumer-groups/g/subscription", Map.of("queue", queue.name(), "where", ""));
        queue.push(4);
        try (ConfigurableApplicationContext context = application.start(Filtered.class)) {
            assertEquals(List.of(4), callsOf(context));
        }
        application.with("where", "data or").assertRefused("its where is invalid", Filtered.class);
        Broker.ofTestServer().http().post("/api/v1/pull/open", Map.of("queue", queue.name(), "consumerGroup", "plain"));
        application.with("group", "plain").with("where", "data = 3").assertRefused("use another group", Filtered.class);
        assertEquals(1, Broker.ofTestServer().http().get("/api/v1/resources/queues/" + queue.name()).json().path("partitions").size());
    }

    @SpringTest
    void headersAreConvertedToParameters() {
        queue.push("a", "headers", Map.of("region", "north", "size", "3", "note", "#{1}", "day", "MONDAY"));
        queue.push("b", "headers", Map.of("region", "south"));
        queue.push("c");
        queue.push("d", "headers", Map.of("region", "south", "size", "secret"));
        try (ConfigurableApplicationContext context = application.start(WithHeaders.class)) {
            assertEquals(List.of("north a 3 #{1} MONDAY 4", "south b 1 - null 1"), callsOf(context));
            assertEquals(List.of("the header region is missing", "the header size cannot be read as int"), errors());
        }
    }
}
