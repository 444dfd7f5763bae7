package dev.lockstep.pop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.HttpLine;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.TestQueue;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which pops wait, and which HTTP methods their routes accept (contract section B.3). */
@ArquillianTest
@RunAsClient
class PopRoutesIT {
    private static final long WAIT_MILLIS = 400;

    private final Http http = Http.ofTestServer();
    private final String queue = "/api/v1/pop/queue/routes-" + UUID.randomUUID();

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @ParameterizedTest
    @ValueSource(strings = {"wait=true", "wait=TRUE", "wait=1", "wait=true&wait=false", "wait=%74rue", "w%61it=true"})
    void aPopThatSaysSoWaits(String wait) {
        assertTrue(millis(queue + "?timeout=" + WAIT_MILLIS + "&" + wait) >= WAIT_MILLIS, wait);
        assertTrue(millis(queue + "/partition/p?timeout=" + WAIT_MILLIS + "&" + wait) >= WAIT_MILLIS, wait);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "wait=", "wait=false", "wait=0", "wait=false&wait=true"})
    void anyOtherIsAnsweredAtOnce(String wait) {
        isAnsweredAtOnce(queue + "?timeout=60000&" + wait);
        isAnsweredAtOnce(queue + "/partition/p?timeout=60000&" + wait);
    }

    @Test
    void aDiscoveryNeverWaits() {
        isAnsweredAtOnce("/api/v1/pop?timeout=60000&wait=true&namespace=" + UUID.randomUUID());
    }

    @Test
    void acceptsOnlyBooleansForWait() {
        Http.Response response = http.get(queue + "?wait=maybe");

        assertEquals(400, response.status());
        assertEquals("wait must be true or false", response.json().get("error").asText());
    }

    @Test
    void namesGetAsTheMethodOfPops() {
        Set<String> methods = Set.of("GET", "HEAD", "OPTIONS");

        assertEquals(methods, Set.of(http.send("POST", queue, "{}", Map.of()).header("Allow").split(", ")));
        assertEquals(methods, Set.of(http.send("OPTIONS", queue, null, Map.of()).header("Allow").split(", ")));
        assertEquals(methods, Set.of(http.send("OPTIONS", queue, null, Map.of()).text().split(", ")));
    }

    @Test
    void aHeadRequestTakesNoMessages() {
        String name = queue.substring(queue.lastIndexOf('/') + 1);
        http.post("/api/v1/push", Map.of("items", List.of(Map.of("queue", name, "partition", "p", "payload", 1))));
        for (String path : List.of(queue, queue + "/partition/p")) {
            assertEquals(204, http.send("HEAD", path + "?autoAck=true&wait=true", null, Map.of()).status());
        }

        assertEquals(200, http.get(queue).status());
    }

    private long millis(String path) {
        long start = System.nanoTime();
        assertEquals(204, http.get(path).status());
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
    }

    /** The connection's timeout is shorter than the pop's. */
    private static void isAnsweredAtOnce(String path) {
        try (HttpLine line = HttpLine.to(Integer.getInteger("test.http.port")).get(path)) {
            assertEquals(204, line.response().status());
        }
    }

    @Test
    void warnsOfAnAutopilotThatIsNoBoolean() {
        String queue = new TestQueue().name();
        assertEquals("autopilot 'on' is no boolean and counts as false; use true or false",
            Broker.ofTestServer().pop(queue, "autopilot=on").header("x-lockstep-warning"));
        assertEquals("", Broker.ofTestServer().pop(queue, "autopilot=True").header("x-lockstep-warning"));
    }
}
