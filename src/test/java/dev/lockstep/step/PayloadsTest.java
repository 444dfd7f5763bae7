package dev.lockstep.step;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A value arrives as it was sent, or is refused. */
class PayloadsTest {
    record Delivery(OffsetDateTime at, Optional<String> note) {
    }

    /** Jackson sees the id, but not the amount. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    static class Payment {
        public String id = "7";
        private BigDecimal amount;

        Payment of(BigDecimal paid) {
            amount = paid;
            return this;
        }

        BigDecimal amount() {
            return amount;
        }
    }

    static class Refund extends Payment {
    }

    /** Jackson cannot create one. */
    static class Receipt {
        public final String id;
        final long cents;

        Receipt(String id, long cents) {
            this.id = id;
            this.cents = cents;
        }
    }

    /** Has many fields that are no properties, and loses nothing. */
    @JsonIgnoreProperties("listed")
    static class Customer {
        final Object lock = new Object();
        transient String cached;
        @JsonIgnore
        String ignored;
        String listed;
        private String storedName;

        public String getName() {
            return storedName;
        }

        public void setName(String name) {
            storedName = name;
        }
    }

    @Test
    void keepsAnOffset() {
        OffsetDateTime at = OffsetDateTime.parse("2026-03-01T10:15:30.123456789+05:30");
        assertEquals(at, Json.of(at).as(OffsetDateTime.class));
        assertEquals(at.toZonedDateTime(), Json.of(at.toZonedDateTime()).as(ZonedDateTime.class));
    }

    @Test
    void acceptsOptional() {
        for (Delivery delivery : List.of(new Delivery(null, Optional.of("ring")), new Delivery(null, Optional.empty()))) {
            assertEquals(delivery, Json.of(delivery).as(Delivery.class));
        }
    }

    @Test
    void readsEveryDigit() {
        BigInteger large = BigInteger.TEN.pow(1001);
        assertEquals(large, Json.of(large).as(BigInteger.class));
        assertEquals(large, Json.of(large).tree().bigIntegerValue());
    }

    @Test
    void refusesToWriteAValueWithoutOneOfItsFields() {
        Payment payment = new Payment().of(BigDecimal.TEN);
        for (Object value : List.of(payment, Map.of("all", List.of(payment)), new Refund().of(BigDecimal.ONE))) {
            assertRefused("Payment.amount", () -> Json.of(value));
        }
        assertRefused("Receipt.cents", () -> Json.of(new Receipt("7", 100)));
        assertEquals("{\"id\":\"7\"}", Json.of(new Payment()).text());
    }

    @Test
    void refusesToReadAValueWithoutOneOfItsFields() {
        assertRefused("Payment.amount", () -> new Json("{\"amount\":10}").as(Payment.class));
        assertNull(new Json("{\"amount\":null,\"unknown\":1}").as(Payment.class).amount());
    }

    record Account(Long iban, LocalDate opened, Thread.State state, Map<String, Integer> limits, List<Account> others) {
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {"iban": "DE4711"}                  | iban
        {"iban": 4711.5}                    | iban
        {"iban": 471147114711471147114711}  | iban
        {"opened": "4711"}                  | opened
        {"state": "S4711"}                  | state
        {"limits": {"DE4711": "x"}}         | limits.*
        {"others": [{}, {"iban": "x4711"}]} | others[1].iban
        "DE4711"                            | Account""")
    void saysWhereAValueCannotBeReadAndDoesNotQuoteIt(String json, String place) {
        Throwable refusal = assertThrows(IllegalArgumentException.class, () -> new Json(json).as(Account.class));

        assertTrue(refusal.getMessage().contains(place), refusal.getMessage());
        assertFalse(refusal.getMessage().contains("4711"), refusal.getMessage());
    }

    @ParameterizedTest
    @ValueSource(classes = {int.class, Long.class, short.class, Short.class, byte.class, Byte.class, BigInteger.class})
    void refusesToCutOffAFraction(Class<?> whole) {
        assertRefused("whole number", () -> new Json("10.5").as(whole));
        assertEquals("10", new Json("10.0").as(whole).toString());
    }

    @Test
    void leavesAFractionToAnApplicationsOwnDeserializer() {
        ObjectMapper cents = Mappers.current().copy().registerModule(new SimpleModule().addDeserializer(Long.class,
            new JsonDeserializer<>() {
                @Override
                public Long deserialize(JsonParser parser, DeserializationContext context) throws IOException {
                    return parser.getDecimalValue().movePointRight(2).longValueExact();
                }
            }));

        assertEquals(1050, new Json("10.5").as(Long.class, cents));
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
    @JsonSubTypes(@JsonSubTypes.Type(value = Parcel.class, name = "parcel"))
    interface Shipment {
    }

    record Parcel(int count, Long grams, int[] sides, short[] codes, List<Integer> stops, BigDecimal price) implements Shipment {
    }

    /** Jackson keeps the fields before the type in a buffer, and reads them with another parser. */
    @ParameterizedTest
    @ValueSource(strings = {"\"count\":%s", "\"grams\":%s", "\"sides\":[1,%s]", "\"codes\":[1,%s]", "\"stops\":[1,%s]"})
    void refusesToCutOffAFractionBeforeTheType(String field) {
        String parcel = "{\"price\":2.50," + field + ",\"type\":\"parcel\"}";

        assertRefused("whole number", () -> new Json(parcel.formatted("10.5")).as(Shipment.class));
        assertEquals(Json.of(new Json(parcel.formatted("10")).as(Shipment.class)).text(),
            Json.of(new Json(parcel.formatted("10.0")).as(Shipment.class)).text());
    }

    @Test
    void acceptsFieldsThatLoseNothingOrAreLeftOutOnPurpose() {
        Customer customer = new Customer();
        customer.setName("Ada");
        customer.cached = "x";
        customer.ignored = "x";
        customer.listed = "x";
        assertEquals("{\"name\":\"Ada\"}", Json.of(customer).text());
        assertEquals("Ada", new Json("{\"name\":\"Ada\",\"cached\":1,\"ignored\":1,\"listed\":1}").as(Customer.class).getName());
    }

    /** Reads and writes private fields. */
    public static class ByFields implements PayloadMapper {
        @Override
        public ObjectMapper mapper(ObjectMapper standard) {
            return standard.setVisibility(PropertyAccessor.FIELD, JsonAutoDetect.Visibility.ANY);
        }
    }

    @Test
    void usesTheMapperOfAnApplicationForItAlone(@TempDir Path classes) throws IOException {
        Path services = Files.createDirectories(classes.resolve("META-INF/services"));
        Files.writeString(services.resolve(PayloadMapper.class.getName()), ByFields.class.getName());
        Payment payment = new Payment().of(BigDecimal.TEN);
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        try (URLClassLoader application = new URLClassLoader(new URL[] {classes.toUri().toURL()}, before)) {
            Thread.currentThread().setContextClassLoader(application);
            assertEquals(BigDecimal.TEN, Push.to("q", payment).payload().as(Payment.class).amount());
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
        assertRefused("Payment.amount", () -> Json.of(payment));
    }

    @Test
    void usesAMapperForOneValue() {
        ObjectMapper own = new ByFields().mapper(new ObjectMapper());
        assertEquals(BigDecimal.TEN, Json.of(new Payment().of(BigDecimal.TEN), own).as(Payment.class, own).amount());
    }

    private static void assertRefused(String naming, Executable conversion) {
        String message = assertThrows(IllegalArgumentException.class, conversion).getMessage();
        assertTrue(message.contains(naming), message);
    }
}
