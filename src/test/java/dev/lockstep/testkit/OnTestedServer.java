package dev.lockstep.testkit;

import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.TestQueue;
import java.net.URI;
import java.util.List;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/** The test kit on Arquillian's server. */
@ArquillianTest
@RunAsClient
abstract class OnTestedServer {
    static final URI SERVER = URI.create("http://localhost:" + Integer.getInteger("test.http.port"));

    final TestedLockstep tested = TestedLockstep.at(SERVER);

    @Deployment(testable = false)
    static WebArchive war() {
        return LockstepArchive.with();
    }

    List<String> payloads(TestQueue queue) {
        return tested.pushed(queue.name()).stream().map(message -> message.payload().asText()).toList();
    }
}
