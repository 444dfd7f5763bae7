package dev.lockstep.consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A method that takes one message gets a transaction for each, and so leaves nothing behind for the next. */
public interface TransactionCases extends Cases {
    static String[] firstAttempts(int jobs) {
        return IntStream.range(0, jobs).mapToObj(job -> job + "@1").toArray(String[]::new);
    }

    /** Transactional methods for one message: those that set the option of lists, and for comparison the others on an ordered queue. */
    private Variants single() {
        return variants().with(Trait.TRANSACTIONAL)
            .where(variant -> !variant.has(Trait.LISTS) && (variant.has(Trait.UNUSED_LIST_OPTION) || variant.has(Trait.ORDERED)));
    }

    /** A row whose column {@code attempt} serves as a balance. Returns its id. */
    static String openAccount(Run run) {
        return run.database.texts("insert into public.consumer_row (id, run, job, attempt) values (gen_random_uuid(), 'account', 0, 0)"
            + " returning id").get(0);
    }

    static long balance(Run run, String account) {
        return run.database.number("select attempt from public.consumer_row where id = ?::uuid", account);
    }

    @Test
    default void aMethodForOneMessageGetsATransactionForEach() {
        variants().with(Trait.UNUSED_LIST_OPTION).each(run -> {
            run.startWarm().push(20, job -> job == 10 ? "throw | ok" : "ok").awaitSettled();
            assertEquals(1, run.largestTransaction());
            assertEquals(21, run.calls().size());
        });
    }

    @Test
    default void eachMessageLoadsItsEntitiesAfresh() {
        single().with(Trait.JPA).each(run -> {
            String account = openAccount(run);
            run.startWarm().push(20, job -> "deposit:" + account).assertCommitted(firstAttempts(20));
            assertEquals(20, balance(run, account));
        });
    }

    @Test
    default void aSecondTransactionCanChangeTheRowOfAnEarlierMessage() {
        single().together(Run::startWarm, run -> {
            String account = openAccount(run);
            String update = "update public.consumer_row set attempt = attempt + %d where id = '" + account + "'";
            run.push(10, job -> job % 2 == 0 ? "sql:" + update.formatted(1) : "newTransaction:" + update.formatted(0));
            run.assertCommitted(firstAttempts(10));
            assertEquals(5, balance(run, account));
        });
    }

    @Test
    default void settingsEndWithTheirMessage() {
        String unset = "sql:select 1 / (coalesce(current_setting('shop.clerk', true), '') = ''"
            + " and current_setting('timezone') <> 'Pacific/Fiji')::int";
        single().each(run -> {
            run.startWarm().push("ok", "sql:set local shop.clerk = 'ann'", unset, "sql:select set_config('shop.clerk', 'bob', true)",
                unset, "sql:set local time zone 'Pacific/Fiji'", unset).assertCommitted(firstAttempts(7));
            assertEquals(7, run.calls().size());
        });
    }

    @Test
    default void aLaterMessageCannotRepairADeferredConstraint() {
        single().with(Trait.ORDERED).each(run -> {
            String insert = "sql:insert into public.consumer_seat values ('" + run.id + "')";
            String delete = "sql:delete from public.consumer_seat where run = '" + run.id + "'";
            run.retryLimit(0).startWarm().push(insert, insert, delete, String.join("; ", insert, insert, delete));
            run.assertCommitted("0@1", "2@1", "3@1");
            run.assertDead(Map.of(1, "consumer_seat"));
        });
    }

    @Test
    default void theCallbacksOfAMessageRunBeforeTheNextMessage() {
        single().with(Trait.CALLBACKS, Trait.ORDERED).each(run -> {
            run.startWarm().push("ok", "callbacks", "callbacks", "ok").assertCommitted(firstAttempts(4));
            assertEquals(List.of("call 0@1", "call 1@1", "beforeCommit 1", "afterCommit 1", "call 2@1", "beforeCommit 2", "afterCommit 2",
                "call 3@1"), run.driver.journal(run.id, "read").lines().filter(note -> !note.contains(" -1")).toList());
        });
    }

    @Test
    default void exceedingTheIdleTimeoutOfTheDatabaseCountsAsAnAttempt() {
        String idle = "sql:set local idle_in_transaction_session_timeout = 1; work:300; sql:select 1";
        variants().with(Trait.TRANSACTIONAL).where(variant -> variant.has(Trait.LISTS) || variant.has(Trait.ORDERED))
            .together(Run::start, run -> {
                run.push(idle).assertCommitted();
                assertEquals(List.of("0@1", "0@2"), run.calls());
            });
    }

    @Test
    default void aPushOutsideTheTransactionHappensOnceForEachAttempt() {
        variants().with(Trait.UNUSED_LIST_OPTION).each(run -> {
            run.startWarm().push("pushOutside", "pushOutside; throw | ok").assertCommitted("0@1", "1@2");
            assertEquals(2, run.client.queues().popMany(run.id, "", 60, 10).size());
        });
    }
}
