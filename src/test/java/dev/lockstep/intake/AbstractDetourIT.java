package dev.lockstep.intake;

import dev.lockstep.step.Lockstep;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.SqlSession;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.testing.TestQueue;
import jakarta.inject.Inject;
import jakarta.transaction.UserTransaction;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;

/** Crowded work queues, and transactions in the server that send to them. */
abstract class AbstractDetourIT {
    @Inject
    Lockstep lockstep;
    @Inject
    UserTransaction transaction;
    @Inject
    private ConcurrentSenders senders;

    final TestDatabase database = TestDatabase.ofTestServer();

    @BeforeEach
    void recordNoSteps() {
        Broker.ofTestServer().http().post("/api/v1/system/steps", Map.of("enabled", false));
    }

    /** An empty queue that the node has seen. */
    TestQueue known(Object... options) throws Exception {
        TestQueue queue = new TestQueue(options);
        send(Push.to(queue.name(), "first"));
        queue.pop("autoAck", true);
        return queue;
    }

    /** The same with two senders that never end. */
    TestQueue crowded(Object... options) throws Exception {
        TestQueue queue = known(options);
        senders.join(queue.name());
        senders.join(queue.name());
        return queue;
    }

    /** Ends the two senders of a crowded queue. */
    void calm(TestQueue queue) {
        senders.leave(queue.name());
        senders.leave(queue.name());
    }

    boolean send(Push... pushes) throws Exception {
        return commit(Stream.of(pushes).map(push -> new Step().push(push)).toArray(Step[]::new));
    }

    /** Returns whether the transaction has used the intake. */
    boolean commit(Step... steps) throws Exception {
        long before = detours();
        transaction.begin();
        Stream.of(steps).forEach(lockstep::applyAtCommit);
        transaction.commit();
        return detours() > before;
    }

    long detours() {
        return database.number("select coalesce(pg_sequence_last_value('lockstep.intake_id_seq'), 0)");
    }

    long inIntake(TestQueue queue) {
        return database.number("select count(*) from lockstep.intake i join lockstep.queue q on q.id = i.queue_id where q.name = ?",
            queue.name());
    }

    static SqlSession lockPartition(TestQueue queue) {
        return SqlSession.open().run(
            "select from lockstep.partition where queue_id = (select id from lockstep.queue where name = ?) for no key update",
            queue.name());
    }

    static List<String> waiting(TestQueue queue) {
        return queue.pop("batch", 1000, "autoAck", true).stream().map(message -> message.get("data").asText()).toList();
    }
}
