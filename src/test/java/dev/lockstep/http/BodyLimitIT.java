package dev.lockstep.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.Race;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Bodies of 64 MiB are accepted. Bodies of one byte more are refused before they are parsed. */
@ArquillianTest
@RunAsClient
class BodyLimitIT {
    private static final int LIMIT = 67_108_864;

    private final Broker broker = Broker.ofTestServer();
    private final String queue = Broker.unique("large");

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @AfterEach
    void theServerGoesOn() {
        String after = Broker.unique("after");
        broker.push(after, "p", "m", "fine");
        assertEquals("fine", broker.drain(after).get(0).get("data").textValue());
    }

    @ParameterizedTest
    @ValueSource(strings = {"/api/v1/push", "/api/v1/transaction", "/api/v1/kv", "/api/v1/ack", "/api/v1/timers", "/api/v1/configure"})
    void aBodyOfOneByteMoreIsRefusedAsPlainText(String path) {
        assertTooLarge(broker.http().post(path, padded(LIMIT + 1)));
    }

    @Test
    void refusesALongBodyOfUnknownLength() {
        assertTooLarge(broker.http().post("/api/v1/push", chunks(padded(LIMIT + 1))));
    }

    private static void assertTooLarge(Response response) {
        assertEquals(413, response.status(), response.text());
        assertTrue(response.header("Content-Type").startsWith("text/plain"), response.header("Content-Type"));
        assertTrue(response.text().contains(Integer.toString(LIMIT)), response.text());
    }

    @Test
    void acceptsABodyOfExactlyTheLimit() {
        assertEquals(201, broker.http().post("/api/v1/push", padded(LIMIT)).status());
        assertEquals(201, broker.http().post("/api/v1/push", chunks(padded(LIMIT))).status());
        assertEquals(2, broker.drain(queue).size());
    }

    @Test
    void returnsAPayloadThatFillsTheBody() {
        byte[] body = new byte[LIMIT];
        Arrays.fill(body, (byte) 'x');
        byte[] start = ("{\"items\":[{\"queue\":\"" + queue + "\",\"payload\":\"").getBytes(StandardCharsets.US_ASCII);
        byte[] end = "\"}]}".getBytes(StandardCharsets.US_ASCII);
        System.arraycopy(start, 0, body, 0, start.length);
        System.arraycopy(end, 0, body, LIMIT - end.length, end.length);

        Response push = broker.http().post("/api/v1/push", body);
        assertEquals(201, push.status(), push.text());
        assertEquals(LIMIT - start.length - end.length, broker.drain(queue).get(0).get("data").textValue().length());
    }

    @Test
    void acceptsOrDefersManyLargeBodiesAtOnce() throws Exception {
        byte[] body = padded(LIMIT / 2);
        List<Response> responses = Race.of(24, caller -> broker.http().post("/api/v1/push", body));
        long stored = responses.stream().filter(response -> response.status() == 201).count();
        assertTrue(stored > 0);
        responses.stream().filter(response -> response.status() != 201).forEach(response -> {
            assertEquals(429, response.status(), response.text());
            assertEquals("overloaded", response.json().get("code").textValue());
            assertEquals("1", response.header("Retry-After"));
        });
        assertEquals(stored, broker.drain(queue).size());
    }

    /** A push of one message, filled up with whitespace to this length. */
    private byte[] padded(int length) {
        byte[] body = new byte[length];
        Arrays.fill(body, (byte) ' ');
        byte[] push = ("{\"items\":[{\"queue\":\"" + queue + "\",\"payload\":1}]}").getBytes(StandardCharsets.US_ASCII);
        System.arraycopy(push, 0, body, 0, push.length);
        return body;
    }

    private static InputStream chunks(byte[] body) {
        return new ByteArrayInputStream(body);
    }
}
