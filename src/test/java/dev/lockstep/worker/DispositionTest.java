package dev.lockstep.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.gson.JsonSyntaxException;
import dev.lockstep.platform.database.DatabaseException;
import dev.lockstep.platform.input.Warnings;
import dev.lockstep.step.Json;
import dev.lockstep.worker.Disposition.Action;
import dev.lockstep.worker.HandlerPlan.RetryRule;
import dev.lockstep.worker.spi.DeadLettered;
import dev.lockstep.worker.spi.FailureClassifier;
import dev.lockstep.worker.spi.HandlerResult;
import jakarta.json.JsonException;
import jakarta.json.bind.JsonbException;
import jakarta.transaction.RollbackException;
import java.net.ConnectException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.json.JSONException;
import org.junit.jupiter.api.Test;
import tools.jackson.core.exc.StreamReadException;

class DispositionTest {
    private static final RetryRule PLAN = new RetryRule(100, 3, 1000, List.of(ArithmeticException.class), false);

    @DeadLettered
    private static class Hopeless extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    private static Disposition of(HandlerResult result) {
        return Disposition.of(result, PLAN, 1);
    }

    private static Disposition of(Throwable thrown, FailureClassifier classifier) {
        return Disposition.of(thrown, PLAN, classifier, 1, false);
    }

    @Test
    void recordsNoValueOfAPayloadThatCannotBeRead() {
        Throwable thrown = assertThrows(IllegalArgumentException.class, () -> new Json("\"DE4711\"").as(LocalDate.class));
        Disposition failed = Disposition.failed(Disposition.text(thrown), thrown, PLAN, 1);

        assertTrue(failed.detail().contains("Caused by: java.time.format.DateTimeParseException"), failed.detail());
        assertFalse((failed.reason() + failed.detail()).contains("4711"), failed.reason() + failed.detail());
    }

    @Test
    void mapsEachResult() {
        assertEquals(Action.COMPLETE, of(HandlerResult.completed()).action());
        assertEquals(Action.ARCHIVE, of(HandlerResult.archived()).action());
        assertEquals(new Disposition(Action.DEAD_LETTER, 0, "why", false, null), of(HandlerResult.deadLetter("why")));
        assertEquals(Disposition.abandoned("why"), of(HandlerResult.abandon("why")));
    }

    @Test
    void aSnoozeIsNoFailureAndHasTheRangeOfARetry() {
        Duration longest = Duration.ofMillis(HandlerResult.MAX_DELAY_MILLIS);
        assertEquals(new Disposition(Action.SNOOZE, 0, "snoozed", false, null), of(HandlerResult.snooze(Duration.ZERO)));
        assertEquals(longest.toMillis(), of(HandlerResult.snooze(longest)).delayMillis());
        for (Duration delay : List.of(Duration.ofNanos(-1), longest.plusNanos(1))) {
            assertThrows(IllegalArgumentException.class, () -> HandlerResult.snooze(delay));
            assertEquals(Action.DEAD_LETTER, of(new HandlerResult(HandlerResult.Kind.ABANDON, delay, "")).action());
        }
    }

    @Test
    void saysWhyACommitFailed() {
        Exception commit = new RollbackException("ARJUNA016053: Could not commit transaction.");
        assertEquals(commit.toString(), of(new IllegalStateException(commit), null).reason());
        commit.initCause(new SQLException("duplicate key", new SQLException("no more than that")));
        assertEquals("java.sql.SQLException: duplicate key", of(new IllegalStateException(commit), null).reason());
        assertEquals("java.lang.IllegalStateException: mine", of(new IllegalStateException("mine", new SQLException("no")), null).reason());
    }

    @Test
    void roundsTheDelayUpToMilliseconds() {
        assertEquals(0, of(HandlerResult.retry(Duration.ZERO)).delayMillis());
        assertEquals(1, of(HandlerResult.retry(Duration.ofNanos(1))).delayMillis());
        assertEquals(HandlerResult.MAX_DELAY_MILLIS, of(HandlerResult.retry(Duration.ofMillis(HandlerResult.MAX_DELAY_MILLIS))).delayMillis());
    }

    @Test
    void warnsOfADelayThatIsProbablyATime() {
        Duration time = Duration.ofMillis(1_799_444_027_000L);

        assertEquals(1, Warnings.of(() -> of(HandlerResult.retry(time))).size());
        assertEquals(1, Warnings.of(() -> of(HandlerResult.snooze(time))).size());
        assertEquals(List.of(), Warnings.of(() -> of(HandlerResult.retry(Duration.ofDays(18_263)))));
    }

    @Test
    void treatsInvalidResultsAsFailures() {
        for (Duration delay : new Duration[] {null, Duration.ofMillis(-1), Duration.ofMillis(HandlerResult.MAX_DELAY_MILLIS + 1)}) {
            Disposition disposition = of(new HandlerResult(HandlerResult.Kind.RETRY, delay, null));
            assertEquals(Action.DEAD_LETTER, disposition.action());
            assertTrue(disposition.failed());
        }
        assertEquals(Action.DEAD_LETTER, of(new HandlerResult(null, null, null)).action());
        assertEquals(Action.RETRY, of((HandlerResult) null).action());
        assertEquals("no reason given", of(new HandlerResult(HandlerResult.Kind.DEAD_LETTER, null, null)).reason());
    }

    @Test
    void retriesAnExceptionUnlessItOrItsCauseIsExcluded() {
        assertEquals(Action.RETRY, of(new IllegalStateException(), null).action());
        assertEquals(Action.RETRY, of(new StackOverflowError(), null).action());
        assertEquals(Action.DEAD_LETTER, of(new IllegalStateException(new Hopeless()), null).action());
        assertEquals(Action.DEAD_LETTER, of(new IllegalStateException(new ArithmeticException()), null).action());
        assertEquals(Action.DEAD_LETTER, of(new IllegalStateException(), failure -> false).action());
        assertEquals(Action.RETRY, of(new IllegalStateException(), failure -> {
            throw new IllegalStateException();
        }).action());
    }

    @Test
    void doesNotCountAHandlerThatWasAskedToStop() {
        Disposition disposition = Disposition.of(new InterruptedException(), PLAN, null, 1, true);
        assertEquals(Action.ABANDON, disposition.action());
        assertFalse(disposition.failed());
    }

    @Test
    void doesNotCountLostConnectionsAndDeadlocks() {
        for (String state : List.of("40001", "40P01", "08006", "57P01")) {
            IllegalStateException thrown = new IllegalStateException(new SQLException("x", state));
            assertEquals(Action.ABANDON, Disposition.ofTransaction(thrown, PLAN, null, 1, false).action(), state);
            assertEquals(Action.RETRY, Disposition.of(thrown, PLAN, null, 1, false).action(), state);
        }
        for (String state : List.of("23505", "23503")) {
            assertEquals(Action.RETRY, Disposition.ofTransaction(new SQLException("x", state), PLAN, null, 1, false).action(), state);
        }
    }

    @Test
    void countsADeletedOrLockedRowOnlyInTheHandlersOwnSql() {
        for (String state : List.of("23503", "55P03")) {
            SQLException failure = new SQLException("x", state);
            assertEquals(Action.ABANDON, Disposition.ofTransaction(new DatabaseException(failure), PLAN, null, 1, false).action(), state);
            assertEquals(Action.RETRY, Disposition.ofTransaction(new IllegalStateException(failure), PLAN, null, 1, false).action(), state);
        }
    }

    @Test
    void countsSqlExceptionsThatTheDatabaseDidNotReport() {
        for (SQLException thrown : List.of(new SQLException("closed"), new SQLException("x", ""), new SQLException("x", "99999"))) {
            assertEquals(Action.RETRY, Disposition.ofTransaction(new IllegalStateException(thrown), PLAN, null, 1, false).action());
        }
    }

    @Test
    void increasesDelaysUpToTheLimit() {
        assertEquals(List.of(100L, 300L, 900L, 1000L, 1000L), List.of(PLAN.delayAfter(1), PLAN.delayAfter(2), PLAN.delayAfter(3),
            PLAN.delayAfter(4), PLAN.delayAfter(Integer.MAX_VALUE)));
    }

    @Test
    void makesReasonsStorable() {
        String reason = of(HandlerResult.deadLetter("a\0b" + "x".repeat(5000))).reason();
        assertTrue(reason.startsWith("a bx"));
        assertEquals(2000, reason.length());
    }

    @Test
    void recordsADeepCause() {
        Throwable thrown = new ConnectException("refused");
        for (int i = 0; i < 8; i++) {
            thrown = new IllegalStateException("layer " + i, thrown);
        }
        String detail = Disposition.failed("failed", thrown, PLAN, 1).detail();
        assertTrue(detail.contains("Caused by: java.net.ConnectException: refused"), detail);
    }

    @Test
    void recordsNoTextOfAMappingFailureThatAWrapperRepeats() {
        for (Throwable mapping : List.of(new com.fasterxml.jackson.core.JsonParseException("secret"), new JsonbException("secret"),
                new JsonException("secret"), new JsonSyntaxException("secret"), new JSONException("secret"),
                new StreamReadException(null, "secret"))) {
            String detail = Disposition.failed("failed", new IllegalStateException("own", new RuntimeException(mapping)), PLAN, 1).detail();
            assertTrue(detail.contains(mapping.getClass().getName()) && !detail.contains("secret"), detail);
        }
    }

    record Account(int number) {
    }

    @Test
    void recordsNoValueThatTheHandlersOwnMapperQuotes() {
        JsonMappingException mapping = assertThrows(JsonMappingException.class,
            () -> new ObjectMapper().readValue("{\"number\":\"secret\"}", Account.class));
        Exception converting = assertThrows(IllegalArgumentException.class,
            () -> new ObjectMapper().convertValue(Map.of("number", "secret"), Account.class));

        for (Throwable thrown : List.of(mapping, converting, new IllegalStateException(new RuntimeException(mapping)),
                new IllegalStateException("no account: " + mapping.getOriginalMessage(), mapping))) {
            String reason = of(thrown, null).reason();
            assertTrue(reason.startsWith(thrown.getClass().getName()) && reason.endsWith("no int, at number"), reason);
            assertFalse(reason.contains("secret"), reason);
        }
        for (Throwable other : List.of(new JsonbException("secret"), new JsonSyntaxException(new NumberFormatException("secret")),
                new JSONException("secret"), new StreamReadException(null, "secret"), new JsonException("\nsecret"))) {
            assertFalse((of(other, null).reason() + of(new RuntimeException(other), null).reason()).contains("secret"), other::toString);
        }
    }

    @Test
    void keepsTheHandlersOwnWordsAroundAMappersFailure() {
        for (String message : new String[] {"secret", "", null}) {
            assertEquals("java.lang.Exception: no account", of(new Exception("no account", new JsonbException(message)), null).reason());
        }
    }
}
