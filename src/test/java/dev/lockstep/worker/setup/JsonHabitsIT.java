package dev.lockstep.worker.setup;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.DoubleNode;
import com.google.gson.Gson;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testkit.TestedLockstep;
import dev.lockstep.worker.BesideArchive;
import dev.lockstep.worker.beside.BesideHandlers;
import java.io.File;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Map;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

/** An application that uses JSON-P and JSON-B, and follows docs/payload-changes.md. */
@ArquillianTest
class JsonHabitsIT extends SetupCase {
    private static final String KEEP_JSON_B = """
        <context-param>
          <param-name>resteasy.preferJacksonOverJsonB</param-name>
          <param-value>false</param-value>
        </context-param>
        """;
    private static final BigDecimal TOTAL = new BigDecimal("0.12345678901234567890123");

    private final int port = Integer.parseInt(System.getenv("LOCKSTEP_PORT"));

    @Deployment(name = "lockstep", order = 1, testable = false)
    static WebArchive lockstep() {
        return LockstepArchive.with();
    }

    @Deployment(name = "habits", managed = false, testable = false)
    static WebArchive habits() throws URISyntaxException {
        return BesideArchive.named("json-habits.war").addClasses(BesideHandlers.class, TreeHandler.class, Users.class)
            .addAsLibrary(new File(Gson.class.getProtectionDomain().getCodeSource().getLocation().toURI())).setWebXML(
                new StringAsset("<web-app xmlns=\"https://jakarta.ee/xml/ns/jakartaee\" version=\"6.0\">" + KEEP_JSON_B + "</web-app>"));
    }

    @Test
    void losesNoNumberAndShowsNoHash() throws IOException {
        deploy("habits");
        assertEquals("[{\"name\":\"Ada\"},{\"name\":\"Bob\"}]", Http.to(port).get("/json-habits/api/users").text());

        broker.push("trees", replies, null, Map.of("replyTo", replies, "total", TOTAL, "amount_cents", 1250));
        broker.push("trees", replies, null, Map.of());
        await().until(() -> deadLettersWith("") > 0);
        assertEquals(List.of(1, 0), List.of(deadLettersWith("ConnectException"), deadLettersWith("onMessage")));

        JsonNode reply = firstReply();
        assertEquals(List.of(TOTAL, TOTAL), reply.findValues("total").stream().map(JsonNode::decimalValue).toList());
        assertEquals("{\"name\":\"Ada\"} {\"name\":\"Bob\"}", reply.get(2) + " " + reply.get(3));
        assertEquals(1250, reply.get(4).asInt());
        assertFalse(isLogged("Users$", "JSON-B"));
    }

    @Test
    void theTestKitShowsADoubleOnlyIfThatHasAllDigits() {
        broker.push(replies, "p", null, List.of(12.5, TOTAL));
        assertEquals(new DoubleNode(12.5), firstReply().get(0));
        assertEquals(TOTAL, firstReply().get(1).decimalValue());
    }

    private JsonNode firstReply() {
        return TestedLockstep.at(URI.create("http://localhost:" + port + Http.contextRoot())).pushed(replies).get(0).payload();
    }

    private int deadLettersWith(String text) {
        return broker.http().get("/api/v1/dlq?queue=trees&partition=" + replies + "&errorContains=" + text).json().path("total").asInt();
    }
}
