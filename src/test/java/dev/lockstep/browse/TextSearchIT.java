package dev.lockstep.browse;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.DeadLetterPile;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.TestQueue;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The searches of messages and of dead letters find the same texts. */
@ArquillianTest
@RunAsClient
class TextSearchIT {
    private static final String MUELLER = "{\"name\":\"Müller\"}";

    private final Http http = Http.ofTestServer();

    @Deployment(testable = false)
    static WebArchive war() {
        return LockstepArchive.with();
    }

    /** A payload as its sender has written it, its headers, and a text that a consumer reads in it. */
    private record Sent(String payload, String headers, String text) {
        Sent(String payload, String text) {
            this(payload, "{}", text);
        }
    }

    private static String bytes(byte[] body) {
        return '"' + Base64.getEncoder().encodeToString(body) + '"';
    }

    private JsonNode messages(TestQueue queue, String text) {
        return http.get("/api/v1/messages/search?queue=" + queue.name() + "&text=" + encoded(text)).json();
    }

    private List<String> deadLetters(TestQueue queue, String text, String more) {
        return http.get("/api/v1/dlq?queue=" + queue.name() + "&payloadContains=" + encoded(text) + more).json().get("messages")
            .findValuesAsText("transactionId");
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    private void fail(TestQueue queue, String id, Sent sent) {
        String item = "{\"items\":[{\"queue\":\"%s\",\"transactionId\":\"%s\",\"headers\":%s,\"payload\":%s}]}";
        assertEquals(201, http.post("/api/v1/push", item.formatted(queue.name(), id, sent.headers(), sent.payload())).status());
        queue.ack(queue.one(), "dlq");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void bothFindWhatAConsumerReads(boolean isEncrypted) {
        List<Sent> all = List.of(new Sent("{\"file\":\"\\/scans\\/7.pdf\"}", "/scans/7.pdf"), new Sent("\"J\\u00F6rg\"", "Jörg"),
            new Sent("\"a\\u0026b \\u003cx\\u003e\"", "a&b <x>"), new Sent("\"\\u002B49 30\"", "+49 30"),
            new Sent("\"C:\\\\new\"", "C:\\new"),
            new Sent("\"\\ud83d\\ude00\"", "😀"), new Sent("\"say \\\"hi\\\"\"", "say \"hi\""),
            new Sent("\"Ren\\u00e9 Bär\"", "René Bär"),
            new Sent("{\"body\":\"{\\\"n\\\":\\\"K\\\\u00f6hler\\\"}\"}", "Köhler"),
            new Sent("{\"city\":\"K\\u00f6ln\",\"zip\":5}", "\"city\": \"Köln\",\n  \"zip\""),
            new Sent(bytes(MUELLER.getBytes(StandardCharsets.UTF_8)), "{\"jms-body\":\"bytes\"}", "Müller"),
            new Sent("{\"id\":{\"long\":\"7001\"}}", "{\"jms-body\":\"map\"}", "\"id\":7001"),
            new Sent("1", "{\"jms-properties\":\"{\\\"to\\\":\\\"Sch\\\\u00e4fer\\\"}\"}", "Schäfer"),
            new Sent("2", "{\"region\":\"north\"}", "\"region\": \"north\""));
        TestQueue queue = new TestQueue("encryptionEnabled", isEncrypted);
        IntStream.range(0, all.size()).forEach(i -> fail(queue, "m" + i, all.get(i)));

        for (int i = 0; i < all.size(); i++) {
            String text = all.get(i).text();
            assertEquals(List.of("m" + i), messages(queue, text).get("messages").findValuesAsText("transactionId"), text);
            assertEquals(List.of("m" + i), deadLetters(queue, text, ""), text);
        }
        for (String text : List.of("jörg", "RenéBär", "/scans/8.pdf")) {
            assertEquals(0, messages(queue, text).get("messages").size(), text);
            assertEquals(List.of(), deadLetters(queue, text, ""), text);
        }
        DeadLetterPile.remove(queue);
    }

    @Test
    void saysHowManyMessagesItCouldNotRead() {
        TestQueue queue = new TestQueue();
        queue.push("//8=", "headers", Map.of("jms-body", "bytes"));
        queue.push("text");
        JsonNode found = messages(queue, "ada");
        assertEquals(List.of(2, 1, 0), Stream.of("searched", "unreadable", "encrypted").map(name -> found.get(name).asInt()).toList());
    }

    @Test
    void readsLargeMessagesInPartsAndMissesNone() {
        TestQueue queue = new TestQueue();
        IntStream.range(0, 7).forEach(i -> queue.push("x".repeat(900_000) + (i % 3 == 0 ? "ada" : ""), "transactionId", "m" + i));
        List<String> found = new ArrayList<>();
        String next = "";
        while (next != null) {
            JsonNode page = http.get("/api/v1/messages/search?text=ada&queue=" + queue.name() + "&after=" + encoded(next)).json();
            found.addAll(page.get("messages").findValuesAsText("transactionId"));
            next = page.get("next").textValue();
        }
        assertEquals(List.of("m6", "m3", "m0"), found);
        http.delete("/api/v1/resources/queues/" + queue.name());
    }

    @Test
    void findsADeadLetterByItsWholeIdOnlyIfAskedTo() {
        TestQueue queue = new TestQueue();
        List.of("order-7", "order-70").forEach(id -> DeadLetterPile.fail(queue, 1, "transactionId", id));
        assertEquals(List.of("order-7"), deadLetters(queue, "order-7", "&orTransactionId=true"));
        assertEquals(List.of(), deadLetters(queue, "order-7", ""));
        String export = http.get("/api/v1/dlq/export?orTransactionId=true&payloadContains=order-7&queue=" + queue.name()).text();
        assertEquals(1, export.lines().count());
        DeadLetterPile.remove(queue);
    }

    @ParameterizedTest
    @CsvSource({"properties.JMSCorrelationID, headers.correlation-id", "headers.JMSCorrelationID, headers.correlation-id",
        "properties.JMSType, headers.jms-type", "properties.JMSMessageID, headers.jms-id", "properties.JMSRedelivered, is not stored"})
    void refusesAFieldOfJmsThatIsNoProperty(String field, String advice) {
        TestQueue queue = new TestQueue();
        queue.push(1, "headers", Map.of("correlation-id", "c7"));
        String cancel = "/api/v1/resources/queues/" + queue.name() + "/cancel-jobs";
        for (Http.Response refused : List.of(http.post(cancel, Map.of("where", field + " = 'c7'")),
                http.post("/api/v1/dlq/delete", Map.of("queue", queue.name(), "where", field + " = 'c7'")))) {
            assertEquals(400, refused.status());
            assertTrue(refused.json().get("error").asText().contains(advice), refused::text);
        }
        assertEquals(1, http.post(cancel, Map.of("where", "headers.correlation-id = 'c7'")).json().get("cancelled").asInt());
    }
}
