package dev.lockstep.worker;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.testing.Broker;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.TestQueue;
import dev.lockstep.worker.spi.HandlerRegistration;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.Mode;
import dev.lockstep.worker.spi.Subscribe;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The server warns of surprising defaults. It runs its checks in order, so the last warning shows that all earlier checks have run. */
@ArquillianTest
class AdviceIT {
    private final Logger log = Logger.getLogger("dev.lockstep.platform.job.AdviceJob");
    private final List<String> logged = new CopyOnWriteArrayList<>();
    private final List<HandlerRegistration> handlers = new ArrayList<>();
    private final Broker broker = Broker.ofTestServer();

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @BeforeEach
    void listen() {
        log.setFilter(line -> logged.add(line.getLevel() + " " + line.getMessage()));
    }

    @AfterEach
    void stop() {
        log.setFilter(null);
        handlers.forEach(HandlerRegistration::close);
    }

    @Test
    void warnsOnceOfEachGroupThatSkipsMessagesUnasked() {
        TestQueue queue = new TestQueue();
        broker.pop(queue.name(), "consumerGroup=early");
        queue.push(1);
        for (String query : List.of("consumerGroup=early", "", "consumerGroup=a&subscriptionMode=new",
                "consumerGroup=b&subscriptionMode=all", "consumerGroup=c&subscriptionFrom=now",
                "consumerGroup=d&subscriptionFrom=2099-01-01T00:00:00Z")) {
            assertTrue(broker.pop(queue.name(), query).status() < 300, query);
        }
        assertEquals(200, broker.http().post("/api/v1/pull/open", Map.of("queue", queue.name(), "consumerGroup", "topic")).status());
        start(queue, Map.of("group", "e", "subscription", Subscribe.NEW));

        for (int i = 0; i < 2; i++) {
            broker.pop(queue.name(), "consumerGroup=plain");
            broker.pop(queue.name(), "consumerGroup=filtered&where=data%3D1");
        }
        start(queue, Map.of("group", "handler"));
        broker.pop(queue.name(), "consumerGroup=last");

        List<String> warnings = awaitWarnings(queue.name(), "group last ");
        assertEquals(List.of("plain", "filtered", "last"),
            warnings.stream().map(line -> line.replaceFirst("WARN\\w* The new group (\\w+) .*subscriptionMode=all.*", "$1")).toList());
    }

    private void start(TestQueue queue, Map<String, ?> options) {
        Map<String, Object> all = new HashMap<>(options);
        all.put("queue", queue.name());
        all.put("mode", Mode.REGULAR);
        handlers.add(HandlerRegistration.start(AdviceIT.class, all, (message, context) -> HandlerResult.completed()));
    }

    private List<String> awaitWarnings(String queue, String last) {
        return await().atMost(Duration.ofMinutes(1))
            .until(() -> about(queue), lines -> lines.stream().anyMatch(line -> line.contains(last)));
    }

    private List<String> about(String queue) {
        return logged.stream().filter(line -> line.contains(queue)).toList();
    }
}
