package dev.lockstep.worker.setup;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Management;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.jboss.arquillian.container.test.api.Deployer;
import org.jboss.arquillian.test.api.ArquillianResource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** Deploys applications beside Lockstep for one test, and reads what the server logs meanwhile. */
abstract class SetupCase {
    final Broker broker = Broker.ofTestServer();
    final String replies = Broker.unique("replies");

    @ArquillianResource
    private Deployer deployer;
    private final List<String> deployed = new ArrayList<>();
    private Path log;
    private int loggedBefore;

    @BeforeEach
    void findLog() throws IOException {
        if ("payara".equals(System.getProperty("test.server"))) {
            log = Path.of(System.getProperty("test.server.log"));
        } else {
            try (Management management = Management.ofTestServer()) {
                log = management.log();
            }
        }
        loggedBefore = logged().length();
    }

    /** The files that were rotated come first. */
    private String logged() throws IOException {
        StringBuilder all = new StringBuilder();
        try (Stream<Path> files = Files.list(log.getParent())) {
            for (Path file : files.filter(one -> one.toString().startsWith(log.toString()) && !one.equals(log)).sorted().toList()) {
                all.append(Files.readString(file, StandardCharsets.ISO_8859_1));
            }
        }
        return all.append(Files.readString(log, StandardCharsets.ISO_8859_1)).toString();
    }

    void deploy(String... names) {
        for (String name : names) {
            deployer.deploy(name);
            deployed.add(name);
        }
    }

    @AfterEach
    void undeploy() {
        deployed.forEach(deployer::undeploy);
        deployed.clear();
    }

    /** Whether one line has all these parts. */
    boolean isLogged(String... parts) throws IOException {
        return timesLogged(parts) > 0;
    }

    long timesLogged(String... parts) throws IOException {
        String all = logged();
        // shorter while a file is being rotated
        return all.substring(Math.min(all.length(), loggedBefore)).lines()
            .filter(line -> Stream.of(parts).allMatch(line::contains)).count();
    }

    void awaitLogged(String... parts) {
        Awaitility.await(String.join(" ... ", parts)).atMost(Duration.ofMinutes(1)).until(() -> isLogged(parts));
    }

    /** Waits until the console has a fault of this kind and name. */
    void awaitShown(String kind, String name) {
        Awaitility.await(kind + " " + name).atMost(Duration.ofMinutes(1)).until(() -> broker.http().get("/api/v1/attention")
            .json().findParents("kind").stream()
            .anyMatch(item -> item.get("kind").asText().equals(kind) && item.get("name").asText().equals(name)));
    }

    long running(Class<?> handler) {
        return broker.http().get("/api/v1/workers").json().findValuesAsText("handler").stream().filter(handler.getName()::equals).count();
    }

    List<JsonNode> awaitReplies(int count) {
        List<JsonNode> all = new ArrayList<>();
        Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> {
            Broker.messages(broker.pop(replies, "autoAck=true&batch=10")).forEach(message -> all.add(message.get("data")));
            return all.size() == count;
        });
        return all;
    }
}
