package dev.lockstep.consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Collections;
import org.junit.jupiter.api.Test;

/** What only handlers and message-driven beans can do. */
public interface ContainerCases extends Cases {
    /** A statement that adds 1 to a new counter of the run. */
    private static String increment(Run run) {
        run.database.execute("insert into public.consumer_row (run, job, attempt) values (?, 0, 0)", "counter-" + run.id);
        return "update public.consumer_row set attempt = attempt + 1 where run = 'counter-" + run.id + "'";
    }

    @Test
    default void eachMessageHasItsOwnTransactionScope() {
        variants().with(Trait.UNUSED_LIST_OPTION).each(run -> {
            run.startWarm().push("ok", "ok:transactionScope", "ok:transactionScope").assertCommitted("0@1", "1@1", "2@1");
            assertEquals(3, run.calls().size());
        });
    }

    @Test
    default void aStatefulBeanSeesATransactionForEachMessage() {
        variants().with(Trait.UNUSED_LIST_OPTION, Trait.ORDERED).each(run -> {
            run.startWarm().push("ok", "ok:stateful", "ok:stateful").assertCommitted("0@1", "1@1", "2@1");
            assertEquals(3, run.calls().size());
        });
    }

    @Test
    default void aSecondTransactionCommitsOnce() {
        variants().with(Trait.UNUSED_LIST_OPTION).each(run -> {
            String increment = increment(run);
            run.startWarm().push("sql:" + increment, "newTransaction:" + increment + "; newTransaction:" + increment)
                .assertCommitted("0@1", "1@1");
            assertEquals(3, run.database.number("select attempt from public.consumer_row where run = ?", "counter-" + run.id));
        });
    }

    @Test
    default void aRoleEndsWithItsMessage() {
        variants().with(Trait.UNUSED_LIST_OPTION).each(run -> {
            String role = '"' + run.id + '"';
            run.database.execute("create role " + role + " superuser");
            run.startWarm().push("sql:set local role " + role, "sql:select 1 / (current_user = session_user)::int");
            run.assertCommitted("0@1", "1@1");
            assertEquals(1, Collections.frequency(run.calls(), "1@1"));
        });
    }
}
