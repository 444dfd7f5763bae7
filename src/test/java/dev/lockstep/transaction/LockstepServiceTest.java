package dev.lockstep.transaction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.platform.database.DatabaseException;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.LimitRefusal;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.step.StepFailedException;
import dev.lockstep.step.StepRefusedException;
import dev.lockstep.step.StepRefusedException.Reason;
import jakarta.ejb.EJBException;
import jakarta.transaction.RollbackException;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The exceptions that Java callers get. */
class LockstepServiceTest {
    private static StepRefusedException refused(RuntimeException thrown) {
        return assertInstanceOf(StepRefusedException.class, StepFailures.failure(thrown));
    }

    private static StepFailedException failed(String sqlState) {
        RuntimeException thrown = new EJBException(new DatabaseException(new SQLException("said", sqlState)));
        return assertInstanceOf(StepFailedException.class, StepFailures.failure(thrown));
    }

    @ParameterizedTest
    @CsvSource({"KV_PRECONDITION,PRECONDITION_FAILED", "DUPLICATE,DUPLICATE", "REJECTED_ACK,REJECTED_ACK", "QUEUE_NOT_FOUND,QUEUE_NOT_FOUND",
        "TOO_LARGE,INVALID", "BAD_REQUEST,INVALID", "KV_DISABLED,PAUSED", "TIMERS_DISABLED,PAUSED", "KV_BAD_KEY,INVALID"})
    void refusalHasReasonCodeAndMessage(ErrorCode code, Reason reason) {
        for (RuntimeException thrown : new RuntimeException[] {new StepRefusedException(code.wireName(), "why"), new Refusal(code, "why"),
            new LimitRefusal(code, "why")}) {
            StepRefusedException refused = refused(thrown);
            assertEquals(reason, refused.reason());
            assertEquals(code.wireName(), refused.code());
            assertEquals("why", refused.getMessage());
        }
    }

    @Test
    void refusalHasTheStackTraceOfTheCaller() {
        StepRefusedException thrown = new StepRefusedException(ErrorCode.DUPLICATE.wireName(), "why");
        assertEquals(0, thrown.getStackTrace().length);
        assertEquals(getClass().getName(), refused(thrown).getStackTrace()[0].getClassName());
    }

    @ParameterizedTest
    @CsvSource({"40P01,retry,true", "55P03,reserved,true", "57014,timeout,true", "53100,storage_full,false", "08006,retry,true"})
    void databaseFailureSaysWhetherToRetry(String state, String code, boolean retryable) {
        assertEquals(code, failed(state).code());
        assertEquals(retryable, failed(state).isRetryable());
        assertFalse(failed(state).isOutcomeUnknown());
    }

    @Test
    void anEmptyPoolNamesTheRemedyInsideAndOutsideATransaction() {
        RuntimeException thrown = new DatabaseException(new SQLException("IJ000655"));
        String outside = StepFailures.failure(thrown).toString();
        String inside = StepFailures.ofJoined(thrown).toString();
        assertTrue(outside.contains("while a Connection is open: close that first"), outside);
        assertTrue(inside.contains("In REQUIRES_NEW, a send or a step needs a second connection"), inside);
    }

    @Test
    void lostResponseToACommitIsAnUnknownOutcome() {
        RuntimeException thrown = new EJBException(new RollbackException("commit"));
        assertTrue(assertInstanceOf(StepFailedException.class, StepFailures.failure(thrown)).isOutcomeUnknown());
    }

    @Test
    void otherExceptionsStayAsTheyAre() {
        IllegalStateException fault = new IllegalStateException("a fault");
        assertSame(fault, StepFailures.failure(fault));
    }
}
