package dev.lockstep.consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What counts as an attempt. */
public interface AttemptCases extends Cases {
    @Test
    default void eachMessageHasItsOwnAttemptsAndIsCommittedOnce() {
        variants().each(run -> {
            run.concurrency(3).partitions(4).startWithLists().push(40, job -> job % 20 >= 17 ? "throw | ok" : "ok");
            run.assertCommitted(IntStream.range(0, 40).mapToObj(job -> job + (job % 20 >= 17 ? "@2" : "@1")).toArray(String[]::new));
            assertTrue(run.largestTransaction() <= run.variant.largestList());
            if (run.has(Trait.ORDERED)) {
                run.committedJobs().stream().collect(Collectors.groupingBy(job -> job % 4)).values()
                    .forEach(partition -> assertEquals(partition.stream().sorted().toList(), partition));
            }
        });
    }

    @Test
    default void anAbandonDoesNotCountTowardTheRetryLimit() {
        variants().with(Trait.RESULTS).together(run -> run.retryLimit(0).start(), run -> {
            run.push("abandonOnce").awaitSettled();
            assertEquals(List.of(0), run.committedJobs());
            assertEquals(2, run.calls().size());
        });
    }
}
