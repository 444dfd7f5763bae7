package dev.lockstep.platform.contention;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.lockstep.cursor.CursorKey;
import dev.lockstep.cursor.LongLockRepository;
import dev.lockstep.kv.KvRepository;
import dev.lockstep.platform.database.DatabaseException;
import dev.lockstep.platform.database.DatabaseFailure;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.TestDatabase;
import jakarta.inject.Inject;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

/** A call without a permit is postponed after its own short timeout, however slow its statements were, but not after that of a probe. */
@ArquillianTest
class OwnTimeoutsIT {
    private static final String LOCK = "select pg_advisory_xact_lock(hashtext('own timeouts'))";

    @Inject
    private Transactions transactions;
    @Inject
    private KvRepository repository;

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @Test
    void aSlowCallThatMeetsALockBehindItsProbeIsPostponed() {
        assertThrows(PostponedException.class, () -> runWhileHeld(LOCK));
    }

    @Test
    void aCallWhoseProbeMeetsALockFails() {
        assertEquals(DatabaseFailure.LOCKED, DatabaseFailure.of(
            assertThrows(DatabaseException.class, () -> runWhileHeld("lock table lockstep.open_message in exclusive mode"))));
    }

    private void runWhileHeld(String lock) throws SQLException {
        // no permits, and none has come back for an hour
        LockWaitQueue stalled = new LockWaitQueue(new LockWaitQueue.Limits(0, 1, 1, 1, Duration.ofSeconds(25)),
            Duration.ofHours(1)::toNanos, Runnable::run);
        LockWait ofRequest = LockWait.detach();
        try (Connection holder = TestDatabase.ofTestServer().open(); Statement statement = holder.createStatement()) {
            holder.setAutoCommit(false);
            statement.execute(lock);
            new LockWait(stalled, LockWait.Mode.POSTPONE, false, Footprint.UNKNOWN).attach();
            transactions.call(() -> repository.runAlone(pipeline -> {
                LongLockRepository.failIfHeld(pipeline, UUID.randomUUID(), Map.of(new CursorKey(0, "g"), List.of(0L)));
                pipeline.query("select pg_sleep(? / 1000.0)", row -> true, LongLockRepository.PATIENCE.toMillis());
                return pipeline.query(LOCK, row -> true);
            }));
        } finally {
            LockWait.detach();
            if (ofRequest != null) {
                ofRequest.attach();
            }
        }
    }
}
