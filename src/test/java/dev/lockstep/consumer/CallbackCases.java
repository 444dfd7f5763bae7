package dev.lockstep.consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Callbacks that a job registers with its transaction. */
public interface CallbackCases extends Cases {
    @Test
    default void eachCallLearnsOnceHowItsTransactionEnded() {
        variants().with(Trait.CALLBACKS).each(run -> {
            run.retryLimit(0).startWarm().push("callbacks", "callbacks", "callbacks; throw", "callbacks");
            run.assertCommitted("0@1", "1@1", "3@1");
            run.stop();
            assertEquals(List.of("0", "1", "3"), run.notes("beforeCommit").stream().sorted().toList());
            assertEquals(List.of("0", "1", "3"), run.notes("afterCommit").stream().sorted().toList());
            assertEquals(run.calls().size() - 3, run.notes("afterRollback").size());
        });
    }

    @Test
    default void aFailureCountsBeforeTheCommitButNotAfterIt() {
        variants().with(Trait.CALLBACKS).each(run -> {
            run.startWarm().push("ok", "failBeforeCommit | ok", "ok", "failAfterCommit", "ok");
            run.assertCommitted("0@1", "1@2", "2@1", "3@1", "4@1");
        });
    }
}
