package dev.lockstep.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.awaitility.Awaitility;

/** Waits for the effects that follow a commit on Arquillian's server. A depth, a total or a position shows only the commit itself. */
public final class Quiet {
    public static final String PATH = "/test/quiet";

    private Quiet() {}

    /**
     * Waits until the queue's pushes in SQL and detours are appended, its handlers are idle, and the observers of all these have returned.
     */
    public static void await(String queue) {
        SqlSession.awaitMoved(TestDatabase.ofTestServer(), queue);
        // the run that has moved the last row may still be calling its observers
        BackgroundJobs.ofTestServer().runOnce("intake");
        Awaitility.await("the handlers and detours of " + queue).pollDelay(Duration.ZERO).pollInSameThread().until(() -> {
            Http.Response response = Http.ofTestServer().get(PATH + "?queue=" + URLEncoder.encode(queue, StandardCharsets.UTF_8));
            assertEquals(200, response.status(), response.text());
            return Boolean.parseBoolean(response.text());
        });
    }
}
