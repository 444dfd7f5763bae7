package dev.lockstep.intake;

import dev.lockstep.testing.Broker;
import dev.lockstep.testing.SqlSession;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.testing.TestQueue;
import org.junit.jupiter.api.AfterEach;

/** A test with an application's connection to the database of the shared server. */
abstract class SqlCase {
    final Broker broker = Broker.ofTestServer();
    final TestDatabase database = TestDatabase.ofTestServer();
    final SqlSession sql = SqlSession.open();

    @AfterEach
    void close() {
        sql.close();
    }

    TestQueue moved(TestQueue queue) {
        SqlSession.awaitMoved(database, queue.name());
        return queue;
    }
}
