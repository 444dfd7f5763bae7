package dev.lockstep.client;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import dev.lockstep.client.application.StaticClientServlet;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.LockstepArchive;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jboss.arquillian.container.test.api.Deployer;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.arquillian.test.api.ArquillianResource;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.importer.ExplodedImporter;
import org.jboss.shrinkwrap.api.spec.JavaArchive;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A WAR bundles the client, and keeps one in a static field. */
@ArquillianTest
@RunAsClient
@Tag("release")
class StaticClientBeforeRelease {
    private static final String NAME = "static-client";

    @ArquillianResource
    private Deployer deployer;

    @Deployment(name = "lockstep", order = 1, testable = false)
    static WebArchive lockstep() {
        return LockstepArchive.with();
    }

    @Deployment(name = "neighbour", order = 2, testable = false)
    static WebArchive neighbour() {
        return ShrinkWrap.create(WebArchive.class, "neighbour.war").addAsWebResource(new StringAsset("text"), "page.txt");
    }

    @Deployment(name = NAME, managed = false, testable = false)
    static WebArchive application() throws URISyntaxException {
        WebArchive war = ShrinkWrap.create(WebArchive.class, NAME + ".war").addClass(StaticClientServlet.class);
        for (Class<?> type : List.of(JsonParser.class, JsonNode.class, JsonValue.class, JavaTimeModule.class, Jdk8Module.class)) {
            war.addAsLibrary(locationOf(type).toFile());
        }
        // the tests get the API's classes together with the server's, so its module is found from the client's
        String client = Path.of("").toAbsolutePath().relativize(locationOf(LockstepClient.class)).toString();
        for (String module : List.of("client", "api")) {
            File classes = Path.of(client.replace("client", module)).resolveSibling("classes").toFile();
            war.addAsLibrary(ShrinkWrap.create(ExplodedImporter.class, module + ".jar").importDirectory(classes).as(JavaArchive.class));
        }
        return war;
    }

    private static Path locationOf(Class<?> type) throws URISyntaxException {
        return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    }

    @Test
    void theApplicationIsUnloadedAfterItsUndeployment() throws Exception {
        // a worker thread of WildFly refers to its first request for as long as it lives
        assertEquals(200, Http.to(Integer.getInteger("test.http.port")).get("/neighbour/page.txt").status());
        deployer.deploy(NAME);
        Http.Response process;
        try {
            process = Http.to(Integer.getInteger("test.http.port"))
                .get("/" + NAME + "/push?queue=" + Broker.unique("static") + "&root=" + Http.contextRoot());
            assertEquals(200, process.status(), process::text);
            assertTrue(isLoadedIn(process.text()));
        } finally {
            deployer.undeploy(NAME);
        }

        await().pollInterval(Duration.ofSeconds(10)).atMost(Duration.ofSeconds(90)).until(() -> !isLoadedIn(process.text()));
    }

    /** The histogram begins with a full garbage collection. */
    private static boolean isLoadedIn(String process) throws IOException, InterruptedException {
        Process jcmd = new ProcessBuilder(System.getProperty("java.home") + "/bin/jcmd", process, "GC.class_histogram")
            .redirectErrorStream(true).start();
        String histogram = new String(jcmd.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, jcmd.waitFor(), histogram);
        return histogram.contains(StaticClientServlet.Marker.class.getName());
    }
}
