package dev.lockstep.step;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Payloads that their classes cannot read, which each mapper must explain without quoting them. */
public final class ChangedPayloads {
    private ChangedPayloads() {
    }

    record Invoice(String note, String customer, int cents) {
        Invoice {
            Objects.requireNonNull(customer, note);
        }
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
    @JsonSubTypes({@JsonSubTypes.Type(value = Cash.class, name = "cash"), @JsonSubTypes.Type(value = Card.class, name = "card")})
    sealed interface Payment permits Cash, Card {
    }

    record Cash() implements Payment {
    }

    record Card() implements Payment {
    }

    record Sale(List<Invoice> invoices, Payment payment) {
    }

    static class Limits {
        @JsonProperty("upper")
        public int most;

        @JsonAnySetter
        void put(String account, int limit) {
            most = Math.max(most, limit);
        }
    }

    record Balances(@JsonAnySetter Map<String, Integer> accounts) {
    }

    /** Reads with the mapper of the calling thread's application. */
    public static void assertExplained() {
        assertAll(
            () -> assertSays(Sale.class, "{'invoices':[{'note':'secret','cents':1}]}", "NullPointerException", "lacks customer."),
            () -> assertSays(Invoice.class, "{'customer':'a','cents':47114711471}", "cents", "out of range", "wider type"),
            () -> assertSays(int.class, "47114711471", "out of range"),
            () -> assertSays(Sale.class, "{'payment':{'type':'secret'}}", "payment", "no such subtype", "replay"),
            () -> assertSays(Cash.class, "{'type':'card'}", "another subtype", "supertype", "filter"),
            () -> assertSays(Sale.class, "{'payment':{}}", "payment", "names no subtype"),
            () -> assertSays(Limits.class, "{'secret':'x'}", "*"),
            () -> assertSays(Balances.class, "{'secret':'x'}", "*"),
            () -> assertSays(Limits.class, "{'upper':'secret'}", "upper"));
    }

    private static void assertSays(Class<?> type, String json, String... texts) {
        Json payload = Json.ofPayload(new Json(json.replace('\'', '"')));
        String error = assertThrows(IllegalArgumentException.class, () -> payload.as(type)).getMessage();
        assertTrue(Stream.of(texts).allMatch(error::contains) && !error.contains("secret") && !error.contains("4711"), error);
    }
}
