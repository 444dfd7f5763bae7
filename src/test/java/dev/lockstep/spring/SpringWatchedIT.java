package dev.lockstep.spring;

import static dev.lockstep.spring.Application.push;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.client.LockstepClient;
import dev.lockstep.step.Json;
import dev.lockstep.step.Step;
import dev.lockstep.testing.TestQueue;
import dev.lockstep.worker.spi.Message;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.SpanProcessor;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.MDC;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.transaction.event.TransactionPhase;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.support.TransactionTemplate;

/** What a team sees of its messages: traces, meters, the MDC, and dead letters in the log and as events. */
class SpringWatchedIT extends OnSharedServer {
    record Order(String name, int total) {
    }

    static class Orders {
        final Map<String, Map<String, String>> mdc = new ConcurrentHashMap<>();
        final List<DeadLetterEvent> dead = new CopyOnWriteArrayList<>();
        @Autowired
        private ApplicationEventPublisher events;
        @Autowired
        private LockstepTemplate lockstep;
        @Value("${queue}")
        private String queue;

        @LockstepListener(queue = "${queue}", group = "g", retryDelay = "0s")
        void handle(Order order, Message message) {
            mdc.put(message.id().toString(), Objects.requireNonNullElse(MDC.getCopyOfContextMap(), Map.of()));
            if (order.name().equals("fails")) {
                throw new IllegalStateException("no payment", new IOException("the bank\nis closed"));
            }
            if (order.name().equals("maps")) {
                new Json("{\"total\":\"4111-secret\"}").as(Order.class);
            }
            events.publishEvent(order);
        }

        @TransactionalEventListener(phase = TransactionPhase.BEFORE_COMMIT)
        void followUp(Order order) {
            if (order.name().equals("first")) {
                lockstep.push(queue, new Order("second", 2));
            }
        }

        @EventListener
        void onDeadLetter(DeadLetterEvent event) {
            dead.add(event);
            throw new IllegalStateException("a receiver that fails changes nothing");
        }
    }

    static class Spans {
        private final InMemorySpanExporter exported = InMemorySpanExporter.create();

        @Bean
        SpanProcessor export() {
            return SimpleSpanProcessor.create(exported);
        }

        List<SpanData> finished(int count) {
            return await().until(exported::getFinishedSpanItems, all -> all.size() == count).stream()
                .sorted(Comparator.comparing(SpanData::getStartEpochNanos)).toList();
        }
    }

    private final TestQueue queue = new TestQueue();
    private final Application application = new Application().with("queue", queue.name());

    private ConfigurableApplicationContext startObserved() {
        return application.with("management.tracing.sampling.probability", 1).using("Observation", "Metrics", "SimpleMetricsExport",
            "CompositeMeterRegistry", "MicrometerTracing", "OpenTelemetry", "OpenTelemetrySdk", "OpenTelemetryTracing")
            .start(Orders.class, Spans.class);
    }

    @SpringTest
    void aListenerRunsInTheTraceOfItsPush() {
        try (ConfigurableApplicationContext context = startObserved()) {
            Orders orders = context.getBean(Orders.class);
            Observation.createNotStarted("request", context.getBean(ObservationRegistry.class))
                .observe(() -> push(context, queue.name(), new Order("first", 1)));

            List<SpanData> spans = context.getBean(Spans.class).finished(5);
            String send = "send " + queue.name();
            String process = "process " + queue.name();
            assertEquals(List.of("request", send, process, send, process), spans.stream().map(SpanData::getName).toList());
            IntStream.range(1, 5).forEach(i -> assertEquals(spans.get(i - 1).getSpanId(), spans.get(i).getParentSpanId()));
            assertEquals(List.of(SpanKind.PRODUCER, SpanKind.CONSUMER), List.of(spans.get(1).getKind(), spans.get(2).getKind()));
            Map<String, String> mdc = orders.mdc.get(spans.get(2).getAttributes().get(AttributeKey.stringKey("messaging.message.id")));
            assertEquals(List.of(spans.get(0).getTraceId(), queue.name(), "g"),
                Stream.of("traceId", "messaging.destination.name", "messaging.consumer.group.name").map(mdc::get).toList());
            await().until(() -> count(context, "messaging.process.duration", "messaging.consumer.group.name", "g") == 2);
            assertEquals(2, count(context, "messaging.client.operation.duration", "messaging.operation.type", "send"));
        }
    }

    @SpringTest
    void aListIsOneSpanAndTheParentOfEachCall() {
        try (ConfigurableApplicationContext context = startObserved()) {
            context.getBean(TransactionTemplate.class).executeWithoutResult(status -> context.getBean(LockstepTemplate.class)
                .pushAll(queue.name(), List.of(new Order("a", 1), new Order("b", 1), new Order("c", 1))));

            List<SpanData> spans = context.getBean(Spans.class).finished(4);
            SpanData send = spans.get(0);
            assertEquals("send " + queue.name(), send.getName());
            assertEquals("3", send.getAttributes().get(AttributeKey.stringKey("messaging.batch.message_count")));
            spans.subList(1, 4).forEach(call -> assertEquals(send.getSpanId(), call.getParentSpanId()));
            assertEquals(1, count(context, "messaging.client.operation.duration", "messaging.operation.type", "send"));
        }
    }

    private long count(ConfigurableApplicationContext context, String timer, String tag, String value) {
        return context.getBean(MeterRegistry.class).get(timer).tags("messaging.system", "lockstep", "messaging.destination.name",
            queue.name(), tag, value).timer().count();
    }

    @SpringTest
    void soItDoesAfterAPushOverHttpAndEachFailureShows() {
        try (ConfigurableApplicationContext context = startObserved()) {
            Observation.createNotStarted("request", context.getBean(ObservationRegistry.class))
                .observe(() -> context.getBean(LockstepClient.class).apply(new Step().push(queue.name(), new Order("fails", 1))));

            List<SpanData> spans = context.getBean(Spans.class).finished(5);
            for (SpanData attempt : spans.subList(1, 5)) {
                assertEquals(spans.get(0).getTraceId(), attempt.getTraceId());
                assertEquals(StatusCode.ERROR, attempt.getStatus().getStatusCode());
            }
            await().until(() -> count(context, "messaging.process.duration", "error.type", "java.lang.IllegalStateException") == 4);
        }
    }

    @SpringTest
    void aDeadLetterIsLoggedAndPublished() {
        try (Output output = new Output(); ConfigurableApplicationContext context = application.start(Orders.class)) {
            Orders orders = context.getBean(Orders.class);
            queue.pushAll(List.of(new Order("fails", 1), new Order("works", 1)));
            await().until(() -> orders.dead.size() == 1 && queue.depth("g") == 0);

            DeadLetterEvent event = orders.dead.get(0);
            assertTrue(event.listener().endsWith("Orders.handle"), event.listener());
            assertEquals("g 4 no payment", event.group() + " " + event.attempts() + " " + event.cause().getMessage());
            List<String> lines = output.linesWith("Dead letter:");
            assertEquals(1, lines.size());
            for (String part : List.of("ERROR", event.listener(), "messaging.message.id=" + event.message().id(), "after 4 attempts",
                    "root cause: java.io.IOException: the bank is closed")) {
                assertTrue(lines.get(0).contains(part), part + " in " + lines);
            }
        }
    }

    @SpringTest
    void theErrorOfAnUnreadablePayloadQuotesNoValue() {
        for (String mapper : List.of("Lockstep", "Jackson")) {
            try (Output output = new Output(); ConfigurableApplicationContext context = application.using(mapper).start(Orders.class)) {
                queue.push(Map.of("name", "x", "total", "4111-secret"));
                String reason = await().until(() -> context.getBean(Orders.class).dead, dead -> dead.size() == 1).get(0).reason();
                assertTrue(reason.contains("total") && !reason.contains("secret"), reason);
                assertEquals(List.of(), output.linesWith("4111-secret"));
                assertTrue(output.linesWith("Dead letter:").stream().anyMatch(line -> line.contains("total")));
            }
        }
    }

    @SpringTest
    void theLogLeavesOutTheTextOfAMapperThatTheListenerCalls() {
        try (Output output = new Output(); ConfigurableApplicationContext context = application.start(Orders.class)) {
            queue.push(new Order("maps", 1));
            await().until(() -> context.getBean(Orders.class).dead.size() == 1);

            assertEquals(List.of(), output.linesWith("4111-secret"));
            assertTrue(output.linesWith("Dead letter:").get(0).contains("at total"));
        }
    }

    @SpringTest
    void theLineOfADeadLetterHasTheTraceOfItsCalls() {
        try (Output output = new Output(); ConfigurableApplicationContext context = startObserved()) {
            Orders orders = context.getBean(Orders.class);
            Observation.createNotStarted("request", context.getBean(ObservationRegistry.class))
                .observe(() -> push(context, queue.name(), new Order("fails", 1)));

            String id = await().until(() -> orders.dead, dead -> !dead.isEmpty()).get(0).message().id().toString();
            String line = output.linesWith("gave up message " + id).get(0);
            assertTrue(line.contains(orders.mdc.get(id).get("traceId")), line);
        }
    }
}
