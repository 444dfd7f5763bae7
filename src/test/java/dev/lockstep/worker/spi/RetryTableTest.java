package dev.lockstep.worker.spi;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.step.StepRefusedException;
import dev.lockstep.worker.spi.RetryTable.Outcome;
import dev.lockstep.worker.spi.RetryTable.Verdict;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RetryTableTest {
    @DeadLettered
    private static final class FinalException extends RuntimeException {
        private static final long serialVersionUID = 1;

        FinalException(Throwable cause) {
            super(cause);
        }
    }

    private static Verdict verdictOn(Throwable thrown, Outcome... known) {
        return RetryTable.verdictOn(RetryTable.outcomeOf(new IllegalStateException(thrown), Set.of(known)::contains), 1);
    }

    @Test
    void onlyAnExceptionWithoutAnExcuseCounts() {
        Throwable plain = new SQLException("duplicate", "23505");
        assertEquals(List.of(Verdict.RETRY, Verdict.RELEASE, Verdict.RUN_AGAIN, Verdict.RELEASE_AND_REPORT, Verdict.DEAD_LETTER),
            List.of(verdictOn(plain), verdictOn(plain, Outcome.STOPPED), verdictOn(plain, Outcome.DISRUPTED),
                verdictOn(plain, Outcome.NO_RIGHT), verdictOn(new FinalException(plain))));
    }

    @Test
    void aFullQueueOrAPauseIsNoFailureEvenInsideAFinalException() {
        Stream.of(new StepRefusedException("queue_full", ""), new StepRefusedException("kv_disabled", ""))
            .forEach(refusal -> assertEquals(Verdict.PAUSE, verdictOn(new FinalException(refusal), Outcome.DISRUPTED)));
    }

    @Test
    void theTenthDisruptionInARowCounts() {
        assertEquals(Verdict.RUN_AGAIN, RetryTable.verdictOn(Outcome.DISRUPTED, 9));
        assertEquals(Verdict.RETRY, RetryTable.verdictOn(Outcome.DISRUPTED, 10));
    }
}
