package dev.lockstep.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.testing.Broker;
import dev.lockstep.testing.FailingCommit;
import dev.lockstep.testing.ServerProcess;
import dev.lockstep.testing.relay.AimedCommit;
import dev.lockstep.testing.relay.Fate;
import dev.lockstep.testing.relay.RelayedServer;
import dev.lockstep.worker.bank.Debit;
import jakarta.persistence.SharedCacheMode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jboss.shrinkwrap.api.exporter.ZipExporter;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whatever becomes of a handler's commit, the application's second-level cache agrees with the database afterwards. */
class UnansweredCommitsIT {
    private static ServerProcess server;
    private static Broker broker;
    private static Bank bank;

    @BeforeAll
    static void deployTheBank(@TempDir Path folder) {
        server = RelayedServer.server();
        broker = new Broker(server.http());
        bank = new Bank(server.httpPort(), server.database());
        server.http().post("/api/v1/configure", Map.of("queue", "debits", "options", Map.of("ordered", false, "retryLimit", 0)));
        Path war = folder.resolve("bank.war");
        Bank.archive(server.database(), SharedCacheMode.ENABLE_SELECTIVE).as(ZipExporter.class).exportTo(war.toFile());
        server.administer("deploy " + war);
    }

    @AfterAll
    static void undeployTheBank() {
        server.administer("undeploy bank.war");
    }

    @ParameterizedTest
    @CsvSource({"LOST, true", "LOST, false", "ANSWER_LOST, true", "LANDS_AFTER_BREAK, true", "LANDS_AFTER_BREAK, false"})
    void twoDebitsOfTenLeaveEighty(Fate fate, boolean isOrdered) {
        String account = bank.open(100);
        ScriptedMessages.await().untilAsserted(() -> assertEquals("100 cached", bank.ask("balance", account)));

        try (AimedCommit commit = RelayedServer.relay().aim(fate, "bank_entry", account)) {
            push(account, isOrdered);
            commit.awaitCaught();
            if (fate == Fate.LANDS_AFTER_BREAK) {
                // a reader fills the cache again before the commit lands
                ScriptedMessages.await().untilAsserted(() -> assertEquals("100 cached", bank.ask("balance", account)));
            }
        }
        awaitBalance(account, 1);
        push(account, isOrdered);

        awaitBalance(account, 2);
    }

    /** The queue allows no retry. */
    @ParameterizedTest
    @CsvSource({"BREAK, true, booked", "BREAK, false, booked", "REFUSE, true, dead", "REFUSE, false, dead"})
    void onlyACommitThatIsRefusedCostsAnAttempt(FailingCommit failure, boolean isOrdered, String ending) {
        String account = bank.open(100);
        failure.once(server.database(), "bank_account", account);

        push(account, isOrdered);

        assertEquals(List.of(ending), ScriptedMessages.await().until(() -> server.database().texts("""
            select 'booked' from bank_entry where account = ?
            union all select 'dead' from lockstep.dead_letter where strpos(payload, ?) > 0""", account, account), all -> !all.isEmpty()));
    }

    private static void push(String account, boolean isOrdered) {
        broker.push("debits", isOrdered ? account : null, null, new Debit(account, account, 10, List.of("completed"), false));
    }

    private static void awaitBalance(String account, int debits) {
        ScriptedMessages.await()
            .until(() -> server.database().number("select count(*) from bank_entry where account = ?", account) == debits);
        assertEquals(100 - 10L * debits, server.database().number("select balance from bank_account where name = ?", account));
        ScriptedMessages.await().untilAsserted(() -> bank.assertBalance(100 - 10L * debits, account));
    }
}
