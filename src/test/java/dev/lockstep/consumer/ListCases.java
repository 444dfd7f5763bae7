package dev.lockstep.consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** One call is one transaction, whether it takes a list or one message. */
public interface ListCases extends Cases {
    private static String[] firstAttempts(int jobs) {
        return IntStream.range(0, jobs).mapToObj(job -> job + "@1").toArray(String[]::new);
    }

    private Variants lists() {
        return variants().with(Trait.LISTS);
    }

    /** Transactional methods for one message: those that set the option of lists, and for comparison the others on an ordered queue. */
    private Variants single() {
        return variants().with(Trait.TRANSACTIONAL)
            .where(variant -> !variant.has(Trait.LISTS) && (variant.has(Trait.UNUSED_LIST_OPTION) || variant.has(Trait.ORDERED)));
    }

    /** A row whose column {@code attempt} serves as a balance. Returns its id. */
    private static String openAccount(Run run) {
        return run.database.texts("insert into public.consumer_row (id, run, job, attempt) values (gen_random_uuid(), 'account', 0, 0)"
            + " returning id").get(0);
    }

    private static long balance(Run run, String account) {
        return run.database.number("select attempt from public.consumer_row where id = ?::uuid", account);
    }

    @Test
    default void aListHasTheWaitingMessagesUpToItsLimit() {
        lists().each(run -> {
            run.startWithLists().push(60, job -> "ok").assertCommitted(firstAttempts(60));
            assertEquals(60, run.calls().size());
            assertTrue(run.largestTransaction() <= Driver.MESSAGES_PER_TRANSACTION);
            String transactions = "select count(distinct writer) from public.consumer_row where run = ? and job >= 0";
            assertTrue(run.database.number(transactions, run.id) < 30);
        });
    }

    @Test
    default void aListDoesNotWaitForFurtherMessages() {
        lists().each(run -> run.startWithLists().push("ok").assertCommitted("0@1"));
    }

    @Test
    default void aFailedListCountsAgainstNoMessage() {
        lists().each(run -> {
            run.retryLimit(0).startWithLists().push("ok", "ok", "throw", "ok").assertCommitted("0@1", "1@1", "3@1");
            run.assertDead(Map.of(2, "the bank is down"));
        });
    }

    @Test
    default void aListThatFailsAtItsCommitCountsAgainstNoMessage() {
        lists().with(Trait.ORDERED).each(run -> {
            String insert = "sql:insert into public.consumer_seat values ('" + run.id + "')";
            run.retryLimit(0).startWithLists().push(insert, insert, "ok").assertCommitted("0@1", "2@1");
            run.assertDead(Map.of(1, "consumer_seat"));
        });
    }

    @Test
    default void theJobsOfAListChangeOneEntity() {
        lists().with(Trait.JPA, Trait.ORDERED).each(run -> {
            String account = openAccount(run);
            run.startWithLists().push("increment:" + account).awaitSettled();
            run.push(8, job -> "increment:" + account).assertCommitted(firstAttempts(9));
            assertEquals(9, balance(run, account));
        });
    }

    @Test
    default void aListThatOutlastsItsLeaseCommits() {
        lists().together(run -> run.leaseSeconds(3).startWithLists(), run -> {
            run.push("ok", "ok", "work:3200").assertCommitted(firstAttempts(3));
            assertEquals(3, run.calls().size());
        });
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

    @Test
    default void aPushOfAnEntityCallbackOutsideTheTransactionHappensOnce() {
        lists().with(Trait.JPA, Trait.ORDERED).each(run -> {
            run.startWithLists().push("pushInFlush", "ok", "pushInFlush", "ok").assertCommitted(firstAttempts(4));
            assertEquals(2, run.client.queues().popMany(run.id, "", 60, 10).size());
        });
    }
}
