package dev.lockstep.programs.server;

import dev.lockstep.programs.server.app.Entry;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.PayaraServer;
import dev.lockstep.testing.TestDatabase;
import java.io.IOException;
import java.util.stream.Stream;
import org.jboss.arquillian.container.test.api.Deployer;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.arquillian.test.api.ArquillianResource;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Programs on Payara Server. */
@ArquillianTest
@RunAsClient
class ServerProgramsOnPayara implements ProgramCases {
    private static Application application;

    @ArquillianResource
    private Deployer deployer;

    @Deployment(name = "lockstep", testable = false)
    static WebArchive lockstep() {
        return LockstepArchive.with();
    }

    @Deployment(name = "programs", testable = false, managed = false)
    static WebArchive programs() throws IOException, InterruptedException {
        return ProgramsArchive.create();
    }

    /** The application needs the adapter, and the adapter needs Lockstep. Arquillian undeploys the application after the last test. */
    @BeforeEach
    void deploy() {
        if (application == null) {
            new PayaraServer().installJms();
            deployer.deploy("programs");
            application = new Application(Http.to(Integer.getInteger("test.http.port")), Broker.ofTestServer(),
                TestDatabase.ofTestServer());
        }
    }

    @AfterAll
    static void forget() {
        application = null;
    }

    @Test
    void aConnectionDoesNotReturnToThePoolWhileItIsEnlisted() {
        application.assertObey(Stream.of("", "throw").map("during_hand_over { twins { jdbc apply } %s }"::formatted)
            .map(text -> Program.of(Entry.REGULAR_HANDLER, text)).toList());
    }

    @Override
    public Application application() {
        return application;
    }
}
