package dev.lockstep.pop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.platform.OwnThreads;
import dev.lockstep.platform.database.DatabaseException;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReleaseRetriesTest {
    private final ReleaseRetries releases = new ReleaseRetries();
    private Runnable background;

    @BeforeEach
    void runInTheThreadOfTheTest() throws ReflectiveOperationException {
        Field threads = ReleaseRetries.class.getDeclaredField("threads");
        threads.setAccessible(true);
        threads.set(releases, new OwnThreads() {
            @Override
            public Thread newThread(Runnable task) {
                background = task;
                return new Thread();
            }
        });
    }

    @ParameterizedTest
    @CsvSource({"300, 3", "-540, 3", "-600, 1"})
    void expectsACommitUntilTenMinutesAfterItsLease(long leaseSeconds, int expectedLooks) {
        AtomicInteger looks = new AtomicInteger();
        releases.runLater(() -> looks.incrementAndGet() == 3, leaseSeconds);
        background.run();
        assertEquals(expectedLooks, looks.get());
    }

    @Test
    void aReleaseThatMeetsALockComesAgainAfterTheOthersThoughItsLeaseHasExpired() {
        List<String> looks = new ArrayList<>();
        releases.runLater(() -> {
            looks.add("locked");
            if (looks.size() == 1) {
                throw DatabaseException.lockTimeout();
            }
            return true;
        }, -1);
        releases.runLater(() -> looks.add("free"), 300);
        background.run();
        assertEquals(List.of("locked", "free", "locked"), looks);
    }
}
