package dev.lockstep.worker;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.testing.Broker;
import dev.lockstep.testing.FailingCommit;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.Quiet;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.worker.bank.Debit;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Work that is undone ends in a JTA rollback, so that caches, observers and other resources undo it too. */
@ArquillianTest
@RunAsClient
class UndoneWorkIT {
    private final Broker broker = Broker.ofTestServer();
    private final TestDatabase database = TestDatabase.ofTestServer();
    private Bank bank;
    private String account;

    @Deployment(name = "lockstep", order = 1, testable = false)
    static WebArchive lockstep() {
        return LockstepArchive.with();
    }

    @Deployment(name = "bank", order = 2, testable = false)
    static WebArchive bank() {
        return Bank.archive();
    }

    @BeforeEach
    void openAnAccount() {
        bank = new Bank();
        account = bank.open(100);
        ScriptedMessages.await().untilAsserted(() -> assertEquals("100 cached", bank.ask("balance", account)));
    }

    private void push(String... endings) {
        broker.push("debits", account, null, new Debit(account, account, 10, List.of(endings), true));
    }

    private void awaitSettled() {
        ScriptedMessages.await().until(() -> Long.valueOf(1).equals(broker.position("bank", "debits", account)));
        Quiet.await("debits");
    }

    private void assertTaken(int times, String observed) {
        awaitSettled();
        assertAll(
            () -> bank.assertBalance(100 - 10L * times, account),
            () -> assertEquals(10 * times, broker.key("debited", account).path("value").asInt()),
            () -> assertEquals(observed, bank.ask("observed", account)),
            () -> assertEquals(times, database.number("select count(*) from bank_copy where debit = ?", account), "rows by XA"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        completed               | 1 | success 1 completed
        archived                | 1 | success 1 archived
        retry completed         | 1 | failure 1 retry, success 2 completed
        throw throw completed   | 1 | failure 1 throw, failure 2 throw, success 3 completed
        sqlError completed      | 1 | failure 1 sqlError, success 2 completed
        rollbackOnly completed  | 1 | failure 1 rollbackOnly, success 2 completed
        abandon completed       | 1 | failure 1 abandon, success 1 completed
        deadLetter              | 0 | failure 1 deadLetter
        hopeless                | 0 | failure 1 hopeless
        invalidRetry            | 0 | failure 1 invalidRetry
        throw                   | 0 | failure 1 throw, failure 2 throw, failure 3 throw, failure 4 throw""")
    void onlyCompletedWorkIsSeenAnywhere(String endings, int times, String observed) {
        push(endings.split(" "));
        assertTaken(times, observed);
    }

    /** The other account is changed directly in the database, so the application sees its new balance only after an eviction. */
    @ParameterizedTest
    @CsvSource({"BREAK, completed, 50", "REFUSE, completed, 100", "NONE, throw completed, 100"})
    void onlyACommitWithoutAnAnswerEmptiesTheCache(FailingCommit failure, String endings, String seen) {
        String other = bank.open(100);
        ScriptedMessages.await().untilAsserted(() -> assertEquals("100 cached", bank.ask("balance", other)));
        database.execute("update bank_account set balance = 50 where name = ?", other);
        failure.once(database, "bank_account", account);

        broker.push("debits", account, null, new Debit(account, account, 10, List.of(endings.split(" ")), false));

        awaitSettled();
        assertEquals(2, bank.ask("observed", account).split(",").length, "calls");
        bank.assertBalance(90, account);
        assertEquals(seen, bank.ask("balance", other).split(" ")[0]);
    }

    @Test
    void theWorkOfAStoppedHandlerIsSeenNowhere() throws SQLException {
        try (Connection gate = database.open()) {
            gate.createStatement().execute("select pg_advisory_lock(3201)");
            push("cancelled", "completed");
            database.awaitWaiting(gate, "");
        }
        bank.ask("restart", account);
        assertTaken(1, "failure 1 cancelled, success 1 completed");
    }

    /** A pop of one partition asks the database alone, as a consumer on another node does. */
    @ParameterizedTest
    @ValueSource(strings = {"throw", "retry", "sqlError", "rollbackOnly"})
    void nobodyGetsTheMessageBetweenTheRollbackAndItsSettlement(String ending) {
        bank.ask("close", account);
        try {
            push(ending, "completed");
            ScriptedMessages.await().until(() -> !bank.ask("observed", account).isEmpty());
            assertEquals(204, broker.http().get("/api/v1/pop/queue/debits/partition/" + account + "?consumerGroup=bank").status());
        } finally {
            bank.ask("open", account);
        }
        assertTaken(1, "failure 1 " + ending + ", success 2 completed");
    }
}
