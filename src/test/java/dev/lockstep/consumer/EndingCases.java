package dev.lockstep.consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** While the server is reachable, a job that always fails ends after a bounded number of calls, and its neighbours commit. */
public interface EndingCases extends Cases {
    int SHORT_LEASE_SECONDS = 3;
    /** A commit with a row in this table fails. If it has enough jobs, it first outlasts their lease. */
    String LATE_REFUSAL = """
        do $do$ begin
            perform pg_advisory_xact_lock(hashtext('consumer_refusal'));
            if to_regclass('public.consumer_refusal') is null then
                create table public.consumer_refusal (run text, slow_from int);
                create function public.refuse_late() returns trigger language plpgsql as $$ begin
                    perform pg_sleep(%d.2) from public.consumer_row where run = new.run and writer = pg_current_xact_id()
                        having count(*) >= new.slow_from;
                    raise 'the commit is refused';
                end $$;
                create constraint trigger refusal after insert on public.consumer_refusal initially deferred
                    for each row execute function public.refuse_late();
            end if;
        end $do$""".formatted(SHORT_LEASE_SECONDS);

    @Test
    default void aJobWhoseCommitFailsAfterItsLeaseComesToAnEnd() {
        assertLateFailureEnds(variants().with(Trait.UNUSED_LIST_OPTION), 1);
    }

    static void assertLateFailureEnds(Variants variants, int jobsOfSlowCommit) {
        variants.together(run -> run.retryLimit(0).leaseSeconds(SHORT_LEASE_SECONDS).startWithLists(), run -> {
            run.database.execute(LATE_REFUSAL);
            run.push("ok", "sql:insert into public.consumer_refusal values ('" + run.id + "', " + jobsOfSlowCommit + ")", "ok");

            run.awaitSettledWithin(4).assertDead(Map.of(1, ""));
            assertEquals(List.of(0, 2), run.committedJobs().stream().sorted().toList());
        });
    }
}
