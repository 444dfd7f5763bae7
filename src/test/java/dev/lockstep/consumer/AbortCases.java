package dev.lockstep.consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.step.Cancellation;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A job is aborted while it runs. Its neighbours share its lease or its list where they can. */
public interface AbortCases extends Cases {
    @Test
    default void anAbortEndsOneJobAndItsNeighboursCommitOnce() {
        variants().together(run -> run.retryLimit(0).startWarm().push(beyondRun(run) + "gate", "ok", "ok").awaitGate(), run -> {
            Cancellation outcome = run.abort(0);
            run.openGate();
            run.awaitSettled().assertDead(Map.of());

            assertEquals(locksItsJob(run) ? Cancellation.RUNNING : Cancellation.CANCELLED, outcome);
            boolean rollsBack = (run.has(Trait.TRANSACTIONAL) || run.has(Trait.LISTS)) && outcome == Cancellation.CANCELLED;
            assertEquals(rollsBack ? List.of(1, 2) : List.of(0, 1, 2), run.committedJobs().stream().sorted().toList());
            assertEquals(List.of("0@1"), run.calls().stream().filter(call -> call.startsWith("0@")).toList());
        });
    }

    /** A run whose acks go in the background cannot know of an abort, so it may begin the next jobs during its first 250 ms. */
    private static String beyondRun(Run run) {
        return run.has(Trait.MESSAGES_PER_ACK) ? "work:260; " : "";
    }

    /** Only a consumer in the server keeps the job of a transaction under a lease, and only on a work queue. */
    static boolean locksItsJob(Run run) {
        return run.has(Trait.TRANSACTIONAL) && (run.has(Trait.ORDERED) || !(run.driver instanceof DeployedDriver));
    }
}
