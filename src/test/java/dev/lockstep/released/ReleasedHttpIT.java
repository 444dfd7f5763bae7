package dev.lockstep.released;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.LockstepArchive;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

/** The server has the routes, fields and metrics of every release. ApiDocumentIT shows that it does what {@code /openapi} says. */
@ArquillianTest
@RunAsClient
class ReleasedHttpIT {
    private static final Pattern LABEL = Pattern.compile("[{,](\\w+)=\"");

    private final Http http = Http.ofTestServer();

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @Test
    void keepsEveryRouteParameterAndField() throws IOException {
        JsonNode document = http.send("GET", "/openapi?format=JSON", null, Map.of("Accept", "application/json")).json();

        new Baseline("http.txt").assertKeptBy(HttpOffer.of(document));
    }

    @Test
    void keepsEveryMetricAndLabel() throws IOException {
        new Broker(http).push("released-metrics", "p", "t", "a backlog");
        Awaitility.await().atMost(Duration.ofSeconds(120)).until(() -> metrics().contains("lockstep_backlog_oldest_seconds"));

        new Baseline("metrics.txt").assertKeptBy(metrics());
    }

    private List<String> metrics() {
        List<String> offer = new ArrayList<>();
        http.get("/metrics/prometheus").text().lines().filter(line -> !line.startsWith("#")).forEach(series -> {
            String name = series.split("[{ ]")[0];
            offer.add(name);
            LABEL.matcher(series).results().forEach(label -> offer.add(name + " label " + label.group(1)));
        });
        return offer;
    }
}
