package dev.lockstep.step;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.lockstep.testing.TypoLog;
import jakarta.json.bind.annotation.JsonbDateFormat;
import jakarta.json.bind.annotation.JsonbProperty;
import jakarta.json.bind.annotation.JsonbTransient;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A class that was written for another JSON library keeps its stored shape, and gets one warning. */
class ForeignMappingsTest {
    private final TypoLog log = new TypoLog();

    static class Person {
        @JsonbTransient
        private transient String hash = "h";

        public String getHash() {
            return hash;
        }
    }

    static class User extends Person {
    }

    static class Account extends Person {
        public String name = "Ada";
        @JsonbTransient
        public String pin = "p";
        private String salt = "s";

        @JsonbTransient
        public String getSalt() {
            return salt;
        }
    }

    record Login(String name, @JsonbTransient String password) {
    }

    static class Wanted {
        @JsonbTransient
        @JsonProperty
        public int same = 1;
        @JsonbTransient
        private int other = 2;
        public int shown = 3;

        @JsonProperty
        public int getOther() {
            return other;
        }

        @JsonbTransient
        public void setShown(int shown) {
            this.shown = shown;
        }
    }

    record Renamed(@JsonbProperty("first_name") String name, @JsonbDateFormat("dd.MM.yyyy") LocalDate born) {
    }

    static class Mended {
        @JsonbTransient
        transient String hash = "h";
        @JsonbTransient
        @JsonIgnore
        public String salt = "s";
        @JsonbProperty("id")
        public int id = 1;
        @JsonbProperty("first_name")
        @JsonProperty("first_name")
        public String name = "Ada";
    }

    record Credentials(@JsonbTransient @JsonProperty String token) {
    }

    static class JsonObject {
        public Map<String, Integer> map = Map.of("a", 1);
    }

    static class MapperWithoutCopy extends ObjectMapper {
        private static final long serialVersionUID = 1;
    }

    @Test
    void warnsOnceIfTheApplicationsOwnMapperWritesATransientProperty() {
        assertEquals("[{\"hash\":\"h\"}]", Json.of(List.of(new User()), new ObjectMapper()).text());
        Json.of(new User(), new ObjectMapper()).as(User.class);
        log.assertWarnings("$User: @JsonbTransient on hash.");
    }

    @Test
    void leavesOutATransientPropertyButReadsAStoredOne() {
        assertEquals("[{\"name\":\"Ada\"},{\"name\":\"Bob\"}]", Json.of(List.of(new Account(), new Login("Bob", "pw"))).text());
        assertEquals(new Login("Bob", "pw"), new Json("{\"name\":\"Bob\",\"password\":\"pw\"}").as(Login.class));
        Account stored = new Json("{\"pin\":\"1\",\"salt\":\"2\"}").as(Account.class);
        assertEquals("1 2", stored.pin + " " + stored.getSalt());
        log.assertWarnings();
    }

    @Test
    void writesAPropertyThatJacksonIsToldToOrThatJsonBWritesToo() {
        assertEquals(new Json("{\"same\":1,\"other\":2,\"shown\":3}").tree(), Json.of(new Wanted()).tree());
    }

    @Test
    void isSilentIfATransientPropertyIsMeantToBeStored() {
        assertEquals("{\"token\":\"t\"}", Json.of(new Credentials("t")).text());
        log.assertWarnings();
    }

    @Test
    void warnsAConsumerToo() {
        assertEquals(new Renamed("Ada", null), new Json("{\"first_name\":\"Ada\"}").as(Renamed.class));
        log.assertWarnings("$Renamed: @JsonbDateFormat on born.");
    }

    record Payment(@JsonbProperty("amount_cents") @JsonAlias("sum") long amountCents) {
    }

    static class Invoice {
        @JsonbProperty("net_cents")
        private long net;
        @JsonbProperty("tax_cents")
        private long tax;
        private long fee;

        public long getNet() {
            return net;
        }

        public void setTax(long tax) {
            this.tax = tax;
        }

        @JsonbProperty("fee_cents")
        public void setFee(long fee) {
            this.fee = fee;
        }
    }

    @Test
    void readsTheNameOfJsonBBesideThoseThatStoredMessagesHave() {
        for (String name : List.of("amount_cents", "amountCents", "sum")) {
            assertEquals(new Payment(1250), new Json("{\"" + name + "\":1250}").as(Payment.class));
        }
        Invoice invoice = new Json("{\"net_cents\":1,\"tax_cents\":2,\"fee_cents\":3}").as(Invoice.class);
        assertEquals(List.of(1L, 2L, 3L), List.of(invoice.net, invoice.tax, invoice.fee));
        log.assertWarnings();

        assertEquals("{\"amountCents\":1250}", Json.of(new Payment(1250)).text());
        log.assertWarnings("$Payment: @JsonbProperty on amountCents.");
    }

    @Test
    void isSilentIfJacksonDoesTheSame() {
        assertEquals("{\"id\":1,\"first_name\":\"Ada\"}", Json.of(Json.of(new Mended()).as(Mended.class)).text());
        log.assertWarnings();
    }

    @Test
    void warnsOfTheTreeOfAnUnknownLibrary() {
        assertEquals("{\"map\":{\"a\":1}}", Json.of(new JsonObject()).text());
        log.assertWarnings("$JsonObject looks like a JSON tree");
    }

    @Test
    void usesAMapperThatCannotBeCopiedAsItIs() {
        assertEquals("[1]", Json.of(List.of(1), new MapperWithoutCopy()).text());
        log.assertWarnings("$MapperWithoutCopy cannot be copied");
    }
}
