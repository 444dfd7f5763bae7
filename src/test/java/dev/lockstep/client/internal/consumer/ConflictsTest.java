package dev.lockstep.client.internal.consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.client.internal.consumer.Conflicts.Verdict;
import dev.lockstep.step.Ack;
import dev.lockstep.step.Expiry;
import dev.lockstep.step.KeyOperation;
import dev.lockstep.step.KeyResult;
import dev.lockstep.step.Step;
import dev.lockstep.step.StepRefusedException;
import org.junit.jupiter.api.Test;

class ConflictsTest {
    private final Conflicts conflicts = new Conflicts(Ack.of("m", 1, "g", "lease"));

    private Verdict lose(KeyOperation operation, long found) {
        return conflicts.judge(new Step().key(operation), new StepRefusedException("kv_precondition", "lost",
            new StepRefusedException.FailedPrecondition(0, new KeyResult.Written("k", KeyResult.Reason.VERSION, null, found))));
    }

    @Test
    void aHandlerRunsAgainAHundredTimes() {
        for (int version = 1; version <= 100; version++) {
            assertEquals(Verdict.RUN_AGAIN, lose(KeyOperation.delete("n", "k").expect(version), version + 1));
        }
        assertEquals(Verdict.FAILED, lose(KeyOperation.delete("n", "k").expect(101), 102));
    }

    @Test
    void aPreconditionWithoutAVersionIsAFailure() {
        assertEquals(Verdict.FAILED, lose(KeyOperation.increment("n", "k", 1, Expiry.NEVER).max(0), 1));
        assertEquals(Verdict.FAILED, lose(KeyOperation.delete("n", "k"), 0));
    }
}
