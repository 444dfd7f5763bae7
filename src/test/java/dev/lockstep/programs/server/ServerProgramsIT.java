package dev.lockstep.programs.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.programs.server.Outcome.Verdict;
import dev.lockstep.programs.server.app.Entry;
import dev.lockstep.testing.BeanDeployment;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Management;
import dev.lockstep.testing.ServerProcess;
import dev.lockstep.testing.SqlSession;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Programs on WildFly. The server is their own, because they need message-driven beans and leak connections. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ServerProgramsIT implements ProgramCases {
    private static final String WARNING = "write-attribute(name=use-ccm,value=true)";
    private static final String[] DATA_SOURCE = {"subsystem", "datasources", "data-source", "LockstepDS"};

    private static ServerProcess server;
    private static Application application;

    @BeforeAll
    static void start() throws IOException, InterruptedException {
        server = new BeanDeployment(ProgramsArchive.create()).into(ServerProcess.named("programs")).start();
        application = new Application(server.http(), new Broker(server.http()), server.database());
        application.awaitDeployed();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @Override
    public Application application() {
        return application;
    }

    @ParameterizedTest
    @ValueSource(strings = {"held apply", "apply held", "jms held", "apply_at_commit jdbc"})
    void twoConnectionsThatAreOpenBeforeBeginFailTheTransaction(String twins) throws IOException {
        long warnings = linesWith("two open connections");
        Outcome outcome = inServlet("connection { connection { user_transaction { twins { " + twins + " } } } }");

        assertStored(List.of(), List.of(), outcome);
        assertTrue(outcome.refusals().contains("USER_TRANSACTION: jakarta.transaction.RollbackException"), outcome::toString);
        assertEquals(warnings + 1, linesWith("two open connections"));

        assertStored(List.of(1), List.of(1), inServlet("connection { user_transaction { twins { " + twins + " } } }"));
        assertEquals(warnings + 1, linesWith("two open connections"));
    }

    private static long linesWith(String text) throws IOException {
        return Files.readAllLines(server.log()).stream().filter(line -> line.contains(text)).count();
    }

    /** The second begin must not take in the connection of EclipseLink, which is the next that the pool hands out. */
    @Test
    void aStepOfItsOwnIsNotLostWithATransactionThatFollowsATimeout() {
        assertStored(List.of(), List.of(2), inServlet("""
            try { brief_transaction { twins { eclipselink flush apply } hang } }
            user_transaction { ejb_not_supported { twins { apply } } throw }"""));
    }

    /** A connection that is destroyed during a slot's statement still counts as open for the slot's thread. */
    @Test
    void aSlotOutlivesItsConnection() throws IOException, SQLException {
        assertConsumersGoOn();
        CompletableFuture<Void> interrupted;
        try (SqlSession holder = SqlSession.open(server.database()); Management management = Management.of(server.managementPort())) {
            holder.run("lock table lockstep.cursor in exclusive mode");
            interrupted = CompletableFuture.runAsync(() ->
                application.assertObey(List.of(Program.of(Entry.HANDLER, "twins { jdbc context }"))));
            server.database().awaitWaiting(holder.connection(), "");
            management.execute("flush-all-connection-in-pool", request -> { }, DATA_SOURCE);
        }
        interrupted.join();
        assertConsumersGoOn();
    }

    /** The limits that docs/java-reference.md names. */
    @Test
    void aMethodWithoutItsOwnConnectionOrTransactionIsNotAtomic() {
        assertStored(List.of(1), List.of(), inServlet("connection { required { twins { held apply } throw } }"));

        Outcome late = inServlet("required { after_success { required { twins { apply hibernate } } } }");
        assertStored(List.of(), List.of(1), late);
        assertTrue(late.refusals().contains("TransactionRequiredException"), late::toString);
    }

    @Test
    @Order(Integer.MAX_VALUE)
    @Tag("release")
    void aNodeWithoutTheCachedConnectionManagerWarnsAndSplitsTwins() throws IOException {
        assertFalse(Files.readString(server.log()).contains(WARNING));
        try (Management management = Management.of(server.managementPort())) {
            management.execute("write-attribute", request -> {
                request.get("name").set("use-ccm");
                request.get("value").set(false);
            }, DATA_SOURCE);
        }
        server.stop();
        server.start();
        application.awaitDeployed();

        assertTrue(Files.readString(server.log()).contains(WARNING));
        assertStored(List.of(1), List.of(), inServlet(EARLY_CONNECTION));
        List<Outcome> broken = application.run(Generator.programs(0, 1000).stream().filter(ServerProgramsIT::beginsLate).toList())
            .stream().filter(outcome -> outcome.verdict() == Verdict.SPLITS_TWINS).toList();
        assertFalse(broken.isEmpty(), "the generator finds no row that outlasts its rollback");
        System.out.println(application.shortest(broken.get(0)));
    }

    private static boolean beginsLate(Program program) {
        return program.toString().matches("(?s).*getConnection.*inUserTransaction.*insert\\(held\\).*(throw|setRollbackOnly).*");
    }
}
