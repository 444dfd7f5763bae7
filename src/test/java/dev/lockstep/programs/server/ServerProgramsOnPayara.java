package dev.lockstep.programs.server;

import dev.lockstep.programs.server.app.Entry;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.PayaraServer;
import dev.lockstep.testing.TestDatabase;
import java.io.IOException;
import java.util.List;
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
    private static final String XA_POOL = """
        create-jdbc-connection-pool --datasourceclassname=org.postgresql.xa.PGXADataSource --restype=javax.sql.XADataSource ProgramsXa
        set resources.jdbc-connection-pool.ProgramsXa.property.url=${ENV=LOCKSTEP_PG_URL}
        set resources.jdbc-connection-pool.ProgramsXa.property.user=${ENV=LOCKSTEP_PG_USER:postgres}
        set resources.jdbc-connection-pool.ProgramsXa.property.password=${ENV=LOCKSTEP_PG_PASSWORD:postgres}
        set resources.jdbc-connection-pool.ProgramsXa.steady-pool-size=0
        create-jdbc-resource --connectionpoolid=ProgramsXa jdbc/programs-xa""";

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
    void deploy() throws IOException {
        if (application == null) {
            new PayaraServer().installJms();
            new PayaraServer().run(XA_POOL);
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
        assertEachObeysAlone(Stream.of("", "throw").map("during_hand_over { twins { jdbc apply } %s }"::formatted)
            .flatMap(ProgramCases::inEachComponent));
    }

    @Test
    void aConnectionThatPayaraIsGivingToAnotherRequestStaysOutside() {
        assertEachObeysAlone(ProgramCases.inEachComponent("during_take_over { twins { jdbc apply } throw }"));
    }

    @Test
    void aConnectionWithXaMayBeClosedInAnotherTransaction() {
        assertEachObeysAlone(Stream.of("ejb_requires_new { close }", "requires_new { close }", "in_thread { ejb_requires_new { close } }")
            .map("with_xa { connection { user_transaction { twins { held apply_at_commit } %s throw } } }"::formatted)
            .flatMap(ProgramCases::inEachComponent));
    }

    /** No application has had the connection before, and Lockstep takes it first. */
    @Test
    void aNewConnectionThatIsClosedInAnotherTransactionStaysInItsOwn() {
        String text = "connection { twins { held apply_at_commit } ejb_requires_new { close } others_roll_back }";
        for (Program program : List.of(Program.of(Entry.HANDLER, text), Program.of(Entry.MESSAGE_DRIVEN_BEAN, text),
                Program.of(Entry.SERVLET, "user_transaction { twins { apply jdbc } " + text + " }"))) {
            application.assertObey(List.of(Program.of(Entry.SERVLET, "renew_pool")));
            application.assertObey(List.of(program));
        }
    }

    @Test
    void aConnectionWithXaThatAnotherRequestHasTakenOverStaysOutside() {
        assertEachObeysAlone(Stream.of("after_hand_over", "during_hand_over").map("with_xa { %s { throw } }"::formatted)
            .flatMap(ProgramCases::inEachComponent));
    }

    /** Within a transaction, Payara hands out further handles of the same connection. */
    @Test
    void aConnectionWithXaStillJoinsAfterItHasBeenShared() {
        assertEachObeysAlone(ProgramCases.inEachComponent("""
            with_xa { connection {
                try { user_transaction { twins { jdbc apply_at_commit } throw } }
                user_transaction { twins { held apply_at_commit } throw }
            } }"""));
    }

    @Override
    public Application application() {
        return application;
    }
}
