package dev.lockstep.message;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.platform.security.Caller;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.Race;
import dev.lockstep.testing.SqlSession;
import dev.lockstep.testing.TestDatabase;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.awaitility.Awaitility;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Handlers that push to one partition, as the database sees them. */
@ArquillianTest
@RunAsClient
class AppendLineIT {
    private final TestDatabase database = TestDatabase.ofTestServer();
    private final String queue = Broker.unique("line");

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @BeforeEach
    void createPartition() {
        Broker.ofTestServer().push(queue, "p", null, 0);
    }

    private long append(Connection connection) throws SQLException {
        try (PreparedStatement append = connection.prepareStatement("""
                select f.message_offset from lockstep.queue q
                cross join lockstep.append_message(q.id, q.ctid, q.xmin, 'p', 1, null, '1', 1, null, null, null, null, null, null) f
                where q.name = ? and f.created_micros is not null""")) {
            append.setString(1, queue);
            try (ResultSet row = append.executeQuery()) {
                return row.next() ? row.getLong(1) : -1;
            }
        }
    }

    private List<Long> appendAlone(int times) throws SQLException {
        List<Long> offsets = new ArrayList<>();
        try (Connection connection = database.open()) {
            while (offsets.size() < times) {
                offsets.add(append(connection));
            }
        }
        return offsets;
    }

    @Test
    void theHolderOfAPartitionPassesThoseWhoWaitForIt() throws Exception {
        try (Connection holder = database.open()) {
            holder.setAutoCommit(false);
            assertEquals(1, append(holder));
            var others = CompletableFuture.supplyAsync(() -> Race.of(3, any -> appendAlone(1).get(0)));
            Awaitility.await().until(() -> database.number(
                "select count(*) from pg_stat_activity where wait_event = 'advisory' and query like '%append_message%'") == 2);

            assertEquals(2, append(holder));
            holder.commit();

            assertEquals(Set.of(3L, 4L, 5L), Set.copyOf(others.get(1, TimeUnit.MINUTES)));
        }
    }

    /** What a push of several messages does before it appends them. */
    private SqlSession lockInLine(SqlSession session) {
        return session.run(FastAppendRepository.WAIT_IN_LINE, "p", Caller.DEFAULT_TENANT, queue).run(
            "update lockstep.partition p set largest_message = 9 from lockstep.queue q where q.id = p.queue_id and q.name = ?", queue);
    }

    @Test
    void pushesOfSeveralMessagesWaitInLineTooAndTheHolderPassesThem() throws Exception {
        try (SqlSession holder = lockInLine(SqlSession.open())) {
            var others = CompletableFuture.supplyAsync(() -> Race.of(4, any -> {
                try (SqlSession other = SqlSession.open()) {
                    for (int round = 0; round < 50; round++) {
                        lockInLine(other).commit();
                    }
                    return true;
                }
            }));
            Awaitility.await().until(() -> database.number(
                "select count(*) from pg_stat_activity where wait_event = 'advisory' and query like '%f.era >= p.era%'") == 3);

            lockInLine(holder).commit();

            assertEquals(4, others.get(1, TimeUnit.MINUTES).size());
        }
    }

    @Test
    void manyAppendWithoutADeadlockOrAGap() {
        List<Long> offsets = Race.of(16, any -> appendAlone(50)).stream().flatMap(List::stream).sorted().toList();

        assertEquals(LongStream.rangeClosed(1, 800).boxed().toList(), offsets);
    }
}
