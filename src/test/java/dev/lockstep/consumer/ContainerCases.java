package dev.lockstep.consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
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
    default void anUnreadablePayloadCostsOnlyItsOwnMessageOfAList() {
        variants().with(Trait.LISTS).each(run -> {
            Step step = new Step();
            Stream.of(run.id + " 0 ok", List.of("no text"), run.id + " 1 ok")
                .forEach(payload -> step.push(Push.to(run.queue, payload).partition(run.has(Trait.ORDERED) ? "p0" : null)));
            run.retryLimit(0).startWithLists().client.apply(step);
            run.assertCommitted("0@1", "1@1");
            assertEquals(List.of("[\"no text\"]"),
                run.client.deadLetters(run.queue, 10, 0).stream().map(dead -> dead.payload().text()).toList());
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
