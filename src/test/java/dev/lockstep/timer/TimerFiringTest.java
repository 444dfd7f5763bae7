package dev.lockstep.timer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.append.DueMessages.Scope;
import dev.lockstep.platform.database.DatabaseException;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.timer.TimerFiring.Retries;
import dev.lockstep.timer.TimerFiringRepository.Due;
import jakarta.ejb.EJBException;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimerFiringTest {
    private static final Retries DEFAULT = new Retries(1000, 60_000, 1000, 5);

    @ParameterizedTest
    @CsvSource({"0, 1000", "1, 2000", "2, 4000", "3, 8000", "4, 16000", "5, 32000", "6, 60000", "7, 60000", "61, 60000", "2147483647, 60000"})
    void thePauseDoublesUpToItsMaximum(int earlierFailures, long millis) {
        assertEquals(millis, DEFAULT.millisAfter(earlierFailures));
    }

    @Test
    void aMaximumBelowTheFirstPauseCounts() {
        assertEquals(10, new Retries(1000, 10, 1000, 5).millisAfter(0));
    }

    @Test
    void theFifthFailureIsTheLast() {
        assertFalse(DEFAULT.isLast(3));
        assertTrue(DEFAULT.isLast(4));
        assertTrue(DEFAULT.isLast(9));
    }

    @ParameterizedTest
    @CsvSource({"40P01, MOMENT", "55P03, MOMENT", "57014, MOMENT", "08006, DATABASE", "57P01, DATABASE", "53100, DATABASE", "22021, MESSAGE",
        "23514, MESSAGE", "P0001, MESSAGE"})
    void theSqlStateSaysWhatAFailureConcerns(String state, Scope scope) {
        assertEquals(scope, Scope.of(new DatabaseException(new SQLException("x", state))));
    }

    @Test
    void withoutAConnectionNoTimerFires() {
        assertEquals(Scope.DATABASE, Scope.of(new EJBException(new SQLException("no connection"))));
    }

    @Test
    void theErrorHasACodeAndNoTextOfTheDatabase() {
        assertEquals("internal: the database refused the message (22021)",
            TimerFiring.error(new DatabaseException(new SQLException("secret row", "22021"))));
        assertEquals("name_too_long: why", TimerFiring.error(new EJBException(new Refusal(ErrorCode.NAME_TOO_LONG, "why"))));
        assertEquals("internal: the server failed; its log says why", TimerFiring.error(new IllegalStateException("secret")));
    }

    @Test
    void aTimerIsDueWithinADay() {
        long now = System.nanoTime();
        assertTrue(TimerFiring.nanosAfter(Long.MIN_VALUE) - now >= -86_400L * 1_000_000_000);
        assertTrue(TimerFiring.nanosAfter(Long.MAX_VALUE) - now < 86_401L * 1_000_000_000);
    }

    @Test
    void dividesTimersByTenantNumberAndBytes() {
        UUID first = new UUID(0, 1);
        UUID second = new UUID(0, 2);
        long half = TimerFiring.MAX_BYTES / 2;
        List<Due> due = new ArrayList<>();
        IntStream.range(0, TimerFiring.MAX_TIMERS + 1).forEach(i -> due.add(due(first, i, 0)));
        due.add(1, due(second, 1, half));
        due.add(due(second, 1000, half));
        due.add(due(second, 1001, 1));
        due.add(due(second, 1002, 2 * half + 1));
        due.add(due(second, 1003, 1));

        assertEquals(List.of("1 0-255", "2 1-1000", "1 256-256", "2 1001-1001", "2 1002-1002", "2 1003-1003"), TimerFiring.divide(due).stream()
            .map(timers -> timers.get(0).tenant().getLeastSignificantBits() + " " + timers.get(0).dueAt().toEpochMilli() + "-"
                + timers.get(timers.size() - 1).dueAt().toEpochMilli()).toList());
    }

    private static Due due(UUID tenant, int millis, long bytes) {
        return new Due(tenant, new TimerKey("q", "k" + millis), "p", Instant.ofEpochMilli(millis), bytes);
    }
}
