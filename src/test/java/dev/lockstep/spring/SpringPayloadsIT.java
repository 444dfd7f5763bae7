package dev.lockstep.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import dev.lockstep.spring.internal.json.Jackson2Converter;
import dev.lockstep.spring.internal.json.Jackson3Converter;
import dev.lockstep.step.Json;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.step.Timer;
import dev.lockstep.testing.TypoLog;
import dev.lockstep.worker.spi.Message;
import dev.lockstep.worker.spi.UnreadablePayloadException;
import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.bind.annotation.JsonbProperty;
import jakarta.json.bind.annotation.JsonbTransient;
import java.io.StringReader;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import org.json.JSONObject;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.util.ClassUtils;
import tools.jackson.databind.JacksonModule;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.std.ToStringSerializer;

/** What {@code Message.as}, {@code Push.to}, {@code Step.push} and {@code Timer.schedule} do with Spring Boot's mapper. */
class SpringPayloadsIT extends OnSharedServer {
    private static final String NOON = "2026-06-01T12:00:00+02:00";
    private static final String DUE = "{\"dueAt\":\"" + NOON + "\"}";
    private static final List<Function<Object, String>> WRITERS = List.of(
        value -> Push.to("q", value).payload().text(),
        value -> ((Push) new Step().push("q", value).operations().get(0)).payload().text(),
        value -> new String(Timer.schedule("q", "key", Duration.ofMinutes(1), "id", value).payload(), StandardCharsets.UTF_8));

    record Due(OffsetDateTime dueAt) {
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
    @JsonSubTypes(@JsonSubTypes.Type(value = Count.class, name = "count"))
    interface Measure {
    }

    record Count(int count) implements Measure {
    }

    record Mixed(int count, BigDecimal price, Map<String, Object> extras) {
    }

    static class Card {
        public String holder = "Ada";
        private String pin;

        Card() {
        }

        Card(String secret) {
            pin = secret;
        }
    }

    static class Secret {
        private final String pin;

        Secret(String secret) {
            pin = secret;
        }
    }

    static class Wallet {
        public List<Object> cards = List.of(new Card("4711"));
    }

    /** It loses nothing that its author has not chosen to leave out. */
    static class Whole {
        private transient String cache = "c";
        @JsonIgnore
        private String ignored = "i";
        private String text = "t";
        private Map<String, Object> others = Map.of("other", 1);
        public Sku sku = Sku.of("s");

        public String getTitle() {
            return text;
        }

        public void setTitle(String title) {
            text = title;
        }

        @JsonAnyGetter
        Map<String, Object> any() {
            return others;
        }
    }

    static final class Sku {
        private String code;

        @JsonCreator
        static Sku of(String text) {
            Sku sku = new Sku();
            sku.code = text;
            return sku;
        }

        @JsonValue
        String text() {
            return code;
        }
    }

    static class OwnMapper {
        @Bean
        ObjectMapper mapper() {
            return new ObjectMapper().registerModule(new JavaTimeModule());
        }
    }

    static class OwnConverter implements PayloadConverter {
        private final ObjectMapper mapper = new OwnMapper().mapper();

        @Override
        public String write(Object value) throws Exception {
            return mapper.writeValueAsString(value);
        }

        @Override
        public Object read(String json, Type type) throws Exception {
            return mapper.readValue(json, mapper.constructType(type));
        }
    }

    private static Application application(String jackson) {
        return new Application().withoutDatabase().using(jackson);
    }

    private static <T> T read(String payload, Class<T> type) {
        return new Message(UUID.randomUUID(), "t", null, "q", "p", 1, 0, payload, null, Instant.EPOCH, null).as(type);
    }

    private static void with(Application application, Runnable assertions, Class<?>... beans) {
        try (ConfigurableApplicationContext context = application.start(beans)) {
            assertions.run();
        }
    }

    @SpringTest
    void aTimeKeepsItsOffset() {
        with(application("Jackson").with("spring.jackson.property-naming-strategy", "SNAKE_CASE"), () -> {
            Due due = new Due(OffsetDateTime.parse(NOON));
            for (Function<Object, String> writer : WRITERS) {
                assertEquals("{\"due_at\":\"" + NOON + "\"}", writer.apply(due));
                assertEquals(due, read(writer.apply(due), Due.class));
            }
            assertEquals(ZonedDateTime.parse(NOON), read('"' + NOON + '"', ZonedDateTime.class));
        });
    }

    @SpringTest
    void aFractionIsNotCutOff() {
        with(application("Jackson"), () -> {
            for (Class<?> type : List.of(int.class, Integer.class, long.class, short.class, byte.class, BigInteger.class)) {
                assertThrows(UnreadablePayloadException.class, () -> read("10.5", type), type.getName());
                assertEquals("10", String.valueOf((Object) read("10.0", type)));
            }
            assertThrows(UnreadablePayloadException.class, () -> read("[1.0, 10.5]", int[].class));
            assertThrows(UnreadablePayloadException.class, () -> read("{\"count\":10.5,\"type\":\"count\"}", Measure.class));
            assertThrows(UnreadablePayloadException.class, () -> read("1e999999999", int.class));
            String error = assertThrows(UnreadablePayloadException.class, () -> read("{\"count\":10.5}", Mixed.class)).getMessage();
            assertTrue(error.contains("count") && !error.contains("10.5"), error);
            assertEquals(new Mixed(100, new BigDecimal("2.00"), Map.of("a", 3.0)),
                read("{\"count\":1e2,\"price\":2.00,\"extras\":{\"a\":3.0}}", Mixed.class));
        });
    }

    @SpringTest
    void aFieldWithoutGetterFailsAPush() {
        with(application("Jackson"), () -> WRITERS.forEach(writer -> {
            assertTrue(assertThrows(IllegalArgumentException.class, () -> writer.apply(new Wallet())).getMessage().contains("pin"));
            assertThrows(IllegalArgumentException.class, () -> writer.apply(new Secret("4711")));
            assertEquals("{\"holder\":\"Ada\"}", writer.apply(new Card(null)));
        }));
    }

    static class Voucher {
        public final String holder;
        private String secretCode;

        @JsonCreator
        Voucher(@JsonProperty("holder") String holder) {
            this.holder = holder;
        }
    }

    @SpringTest
    void aPayloadIsUnreadableIfItHasAValueForSuchAField() {
        with(application("Jackson"), () -> {
            String error = assertThrows(UnreadablePayloadException.class, () -> read("{\"holder\":\"Bob\",\"pin\":\"0815\"}", Card.class))
                .getMessage();
            assertTrue(error.contains(Card.class.getName() + ".pin would be lost") && !error.contains("0815"), error);
            assertThrows(UnreadablePayloadException.class, () -> read("[{\"secretCode\":\"a\",\"holder\":\"Bob\"}]", Voucher[].class));

            assertEquals("Bob", read("{\"holder\":\"Bob\",\"pin\":null,\"other\":{\"pin\":1}}", Card.class).holder);
            assertEquals("t", read(WRITERS.getFirst().apply(new Whole()), Whole.class).getTitle());
            assertEquals("i", read("{\"ignored\":\"x\",\"cache\":\"y\"}", Whole.class).ignored);
        });
        with(application("Jackson").with("spring.jackson.property-naming-strategy", "SNAKE_CASE"),
            () -> assertThrows(UnreadablePayloadException.class, () -> read("{\"holder\":\"Bob\",\"secret_code\":\"a\"}", Voucher.class)));
    }

    record Payment(@JsonbProperty("amount_cents") long amountCents) {
    }

    @SpringTest
    void theNameOfJsonBIsReadToo() {
        with(application("Jackson"), () -> {
            assertEquals(new Payment(1250), read("{\"amount_cents\":1250}", Payment.class));
            assertEquals(new Payment(1250), read("{\"amountCents\":1250}", Payment.class));
        });
    }

    @SpringTest
    void aDecimalInAMapIsADoubleUnlessAPropertyAsksForMore() {
        String json = "{\"count\":1,\"extras\":{\"a\":0.10}}";
        with(application("Jackson"), () -> {
            assertEquals(0.1, read(json, Mixed.class).extras().get("a"));
            assertEquals(Map.of("a", new BigDecimal("0.10")), read("{\"a\":0.10}", Map.class));
            WRITERS.forEach(writer -> assertEquals("{\"a\":0.10}", writer.apply(Map.of("a", new BigDecimal("0.10")))));
        });
        with(application("Jackson").with("spring.jackson.deserialization.use-big-decimal-for-floats", true),
            () -> assertEquals(new BigDecimal("0.10"), read(json, Mixed.class).extras().get("a")));
    }

    @SpringTest
    void aPropertyDecidesItsOwnFeatureAndNoOther() {
        with(application("Jackson").with("spring.jackson.deserialization.ACCEPT_FLOAT_AS_INT", true), () -> assertReads("+02:00", true));
        String adjust = "spring.jackson." + (isBoot4() ? "datatype.datetime" : "deserialization") + ".adjust-dates-to-context-time-zone";
        with(application("Jackson").with(adjust, true), () -> assertReads("Z", false));
        with(application("Jackson").with("spring.jackson.time-zone", "GMT+05:00"), () -> assertReads("+05:00", false));
        with(application("Jackson").with("spring.jackson.deserialization.accept-float-as-int", false),
            () -> assertThrows(UnreadablePayloadException.class, () -> read("10.0", int.class)));
        with(application("Jackson").with("spring.jackson.visibility.field", "any"),
            () -> assertEquals("4711", read(WRITERS.getFirst().apply(new Card("4711")), Card.class).pin));
    }

    private static boolean isBoot4() {
        return ClassUtils.isPresent("tools.jackson.databind.json.JsonMapper", null);
    }

    private static void assertReads(String offset, boolean cutsFractions) {
        assertEquals(offset, read(DUE, Due.class).dueAt().getOffset().getId());
        if (cutsFractions) {
            assertEquals(10, read("10.5", int.class));
        } else {
            assertThrows(UnreadablePayloadException.class, () -> read("10.5", int.class));
        }
    }

    @SpringTest
    void theApplicationsOwnMapperOrConverterIsLeftAlone() {
        Class<?> mapper = isBoot4() ? ClassUtils.resolveClassName("tools.jackson.databind.json.JsonMapper", null) : OwnMapper.class;
        for (Class<?> own : List.of(mapper, OwnConverter.class)) {
            try (ConfigurableApplicationContext context = application("Jackson").start(own)) {
                assertReads("Z", true);
                WRITERS.forEach(writer -> assertEquals("{\"holder\":\"Ada\"}", writer.apply(new Card("4711"))));
            }
        }
    }

    @SpringTest
    void listenersAndTheTemplateHaveTheSameChecks() throws Exception {
        try (ConfigurableApplicationContext context = application("Jackson").start()) {
            PayloadConverter converter = context.getBean(PayloadConverter.class);
            assertEquals(new Due(OffsetDateTime.parse(NOON)), converter.read(DUE, Due.class));
            assertThrows(Exception.class, () -> converter.read("10.5", int.class));
            assertThrows(IllegalArgumentException.class, () -> converter.write(new Card("4711")));

            PayloadConverter ofControllers = isBoot4() ? Jackson3Converter.find(context)
                : new Jackson2Converter(context.getBean(ObjectMapper.class));
            assertEquals(10, ofControllers.read("10.5", int.class));
            assertEquals("{\"holder\":\"Ada\"}", ofControllers.write(new Card("4711")));
        }
    }

    @SpringTest(BootVersion.FOUR)
    void soItIsWithJackson2InSpringBoot4() {
        with(application("Jackson2"), () -> assertReads("+02:00", false));
        with(application("Jackson2").with("spring.jackson2.deserialization.accept-float-as-int", true), () -> assertReads("+02:00", true));
    }

    record Trees(JsonObject a, JsonArray b, ObjectNode c, Json d, JSONObject e) {
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
    @JsonTypeName("typed")
    record Typed(JsonObject body) {
    }

    record Login(@JsonbTransient String hash) {
    }

    @SpringTest
    void treesStayJsonAndJsonBGetsAWarning() throws Exception {
        String text = "{\"a\":{\"total\":0.123456789012345678900},\"b\":[\"x\",null],\"c\":{\"n\":1},\"d\":[2.50],\"e\":{\"n\":1.5}}";
        TypoLog log = new TypoLog();
        for (String jackson : isBoot4() ? List.of("Jackson", "Jackson2") : List.of("Jackson")) {
            try (ConfigurableApplicationContext context = application(jackson).start()) {
                PayloadConverter converter = context.getBean(PayloadConverter.class);
                assertEquals(text, converter.write(jakarta.json.Json.createReader(new StringReader(text)).readObject()));
                assertEquals(text, converter.write(converter.read(text, Trees.class)));
                WRITERS.forEach(writer -> assertEquals(text, writer.apply(read(text, Trees.class))));
                assertEquals(text, read("{\"body\":" + text + ",\"type\":\"typed\"}", Typed.class).body().toString());
                assertThrows(UnreadablePayloadException.class, () -> read("[]", JsonObject.class));
                assertEquals("{\"hash\":\"h\"}", converter.write(new Login("h")));
                log.assertWarnings("$Login: @JsonbTransient on hash.");
            }
        }
    }

    static class TreesAsStrings {
        @Bean
        JacksonModule trees() {
            return new SimpleModule().addSerializer(JSONObject.class, ToStringSerializer.instance);
        }
    }

    @SpringTest(BootVersion.FOUR)
    void theApplicationsOwnModuleForATreeComesFirst() {
        with(application("Jackson"), () -> assertEquals("\"{}\"", WRITERS.get(0).apply(new JSONObject())), TreesAsStrings.class);
    }
}
