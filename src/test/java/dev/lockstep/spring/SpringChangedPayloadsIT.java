package dev.lockstep.spring;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.lockstep.spring.internal.json.PayloadConverters;
import dev.lockstep.step.ChangedPayloads;
import dev.lockstep.step.Json;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.TestQueue;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.springframework.context.ConfigurableApplicationContext;

/** A payload class changes while its jobs wait, as in docs/payload-changes.md. */
class SpringChangedPayloadsIT extends OnSharedServer {
    enum Shipping { POST }

    record Order(long id, boolean urgent) {
    }

    record Parcel(@JsonProperty(required = true) String address, Map<String, Shipping> shipping, List<Order> orders) {
    }

    static class Compatible {
        record Order(long id, @JsonAlias("client") String customer, Boolean urgent) {
            Order {
                urgent = urgent != null && urgent;
            }
        }
    }

    static class Listeners {
        final List<Object> read = new CopyOnWriteArrayList<>();

        @LockstepListener(queue = "${orders}", group = "g")
        void order(Order order) {
            read.add(order);
        }

        @LockstepListener(queue = "${parcels}", group = "g")
        void parcel(Parcel parcel) {
            read.add(parcel);
        }
    }

    private final TestQueue orders = new TestQueue();
    private final TestQueue parcels = new TestQueue();
    private final Application application =
        new Application().using("Jackson").with("orders", orders.name()).with("parcels", parcels.name());

    private static void assertDies(TestQueue queue, Map<String, ?> payload, String... texts) {
        int before = queue.deadLetters().size();
        String id = "job-" + before;
        queue.push(payload, "transactionId", id);
        String error = await().until(queue::deadLetters, letters -> letters.size() > before).stream()
            .filter(letter -> letter.path("transactionId").asText().equals(id)).findAny().orElseThrow().path("errorMessage").asText();
        assertTrue(Stream.of(texts).allMatch(error::contains) && !error.contains("secret"), error);
    }

    @SpringTest(BootVersion.FOUR)
    void aMissingPrimitiveNamesARemedyThatWorks() {
        try (ConfigurableApplicationContext context = application.start(Listeners.class)) {
            assertDies(orders, Map.of("id", 7), "the field urgent is missing", "deserialization.fail-on-null-for-primitives=false");
            assertDies(parcels, Map.of("address", "secret", "orders", List.of(Map.of("id", 7))), "the field urgent is missing");
            Application.assertSays("the field urgent is missing",
                assertThrows(IllegalArgumentException.class, () -> Json.ofPayload(new Json("{\"id\":7}")).as(Order.class)));
        }
        application.with("spring.jackson.deserialization.fail-on-null-for-primitives", false);
        try (ConfigurableApplicationContext context = application.start(Listeners.class)) {
            Http.ofTestServer().post("/api/v1/dlq/replay",
                Map.of("queue", orders.name(), "errorContains", "cannot be read as", "onlyFailedGroup", true));
            await().until(() -> context.getBean(Listeners.class).read.contains(new Order(7, false)));
        }
    }

    @SpringTest
    void otherChangesAreExplainedWithoutValues() {
        application.with("spring.jackson.deserialization.fail-on-unknown-properties", true)
            .with("spring.jackson.deserialization.fail-on-null-for-primitives", true);
        try (ConfigurableApplicationContext context = application.start(Listeners.class)) {
            assertDies(parcels, Map.of("address", "a", "shipping", Map.of("secret key", "secret")), "Shipping has no such constant");
            assertDies(parcels, Map.of(), "the field address is missing", "optional");
            assertDies(parcels, Map.of("address", "a", "note", "secret"), "the field note is unknown", "fail-on-unknown-properties");
            assertDies(orders, Map.of("id", "secret FAIL_ON_NULL_FOR_PRIMITIVES", "urgent", true), "the field id does not fit");
            assertDies(orders, Map.of("id", 7), "the field urgent is missing");
        }
    }

    @SpringTest
    void aMapperThatWantsAllFieldsNamesItsProperty() {
        application.with("spring.jackson.deserialization.fail-on-missing-creator-properties", true);
        try (ConfigurableApplicationContext context = application.start(Listeners.class)) {
            assertDies(parcels, Map.of("address", "secret"), "the field shipping is missing", "fail-on-missing-creator-properties=false");
        }
    }

    @SpringTest
    void theSafeChangesAreSafeWithEachMapper() throws Exception {
        try (ConfigurableApplicationContext context = application.start(Listeners.class)) {
            for (PayloadConverter mapper : List.of(context.getBean(PayloadConverter.class), new PayloadConverters.Standard())) {
                assertEquals(new Compatible.Order(7, "Ada", false),
                    mapper.read("{\"id\":7,\"client\":\"Ada\",\"removed\":1}", Compatible.Order.class));
                assertEquals(new Compatible.Order(7, null, true), mapper.read(mapper.write(new Order(7, true)), Compatible.Order.class));
                assertEquals(new Order(7, true), mapper.read(mapper.write(new Compatible.Order(7, "Ada", true)), Order.class));
            }
        }
    }

    @SpringTest
    void constructorsOverflowsAndSubtypesAreExplained() {
        try (ConfigurableApplicationContext context = application.withoutDatabase().start()) {
            ChangedPayloads.assertExplained();
        }
    }

    @SpringTest(BootVersion.FOUR)
    void jackson2HasPropertiesOfItsOwn() {
        String property = "spring.jackson2.deserialization.fail-on-unknown-properties";
        try (ConfigurableApplicationContext context = new Application().withoutDatabase().using("Jackson2").with(property, true).start()) {
            Application.assertSays(property + "=false",
                assertThrows(IllegalArgumentException.class, () -> Json.ofPayload(new Json("{\"note\":7}")).as(Order.class)));
        }
    }
}
