package dev.lockstep.consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What one message could leave behind for the next. The results are the same whether or not they share a transaction. */
public interface SharedTransactionCases extends Cases {
    private static String[] firstAttempts(int jobs) {
        return IntStream.range(0, jobs).mapToObj(job -> job + "@1").toArray(String[]::new);
    }

    /** The shared variants, and for comparison the others on an ordered queue. */
    private Variants transactional() {
        return variants().with(Trait.TRANSACTIONAL).where(variant -> variant.has(Trait.SHARED) || variant.has(Trait.ORDERED));
    }

    private Variants sharedInOrder() {
        return variants().with(Trait.SHARED).where(variant -> variant.has(Trait.ORDERED) || variant.has(Trait.FIFO));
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
    default void eachMessageLoadsItsEntitiesAfresh() {
        transactional().with(Trait.JPA).each(run -> {
            String account = openAccount(run);
            run.startSharing().push(20, job -> "deposit:" + account).assertCommitted(firstAttempts(20));
            assertEquals(20, balance(run, account));
        });
    }

    @Test
    default void anAssociationLeadsToTheChangesOfEarlierMessages() {
        sharedInOrder().with(Trait.JPA).each(run -> {
            String account = openAccount(run);
            run.startSharing().push("increment:" + account).awaitSettled();
            run.push(8, job -> "increment:" + account).assertCommitted(firstAttempts(9));
            assertEquals(9, balance(run, account));
        });
    }

    @Test
    default void aPropertyOfTheEntityManagerEndsWithItsMessage() {
        sharedInOrder().with(Trait.JPA).each(run -> {
            run.startSharing().push(4, job -> "property").assertCommitted(firstAttempts(4));
            assertEquals(0, run.database.number("select count(*) from public.consumer_row where run = 'leaked property'"));
        });
    }

    @Test
    default void aSecondTransactionCanChangeTheRowOfAnEarlierMessage() {
        transactional().together(Run::startSharing, run -> {
            String account = openAccount(run);
            String update = "update public.consumer_row set attempt = attempt + %d where id = '" + account + "'";
            run.push(10, job -> job % 2 == 0 ? "sql:" + update.formatted(1) : "newTransaction:" + update.formatted(0));
            run.assertCommitted(firstAttempts(10));
            assertEquals(5, balance(run, account));
        });
    }

    @Test
    default void aJobThatOutlastsItsLeaseCommitsWithThoseBeforeIt() {
        variants().with(Trait.SHARED).together(run -> run.leaseSeconds(3).startSharing(), run -> {
            run.push("ok", "ok", "work:3200").assertCommitted(firstAttempts(3));
            assertEquals(3, run.calls().size());
        });
    }

    @Test
    default void settingsEndWithTheirMessage() {
        String unset = "sql:select 1 / (coalesce(current_setting('shop.clerk', true), '') = ''"
            + " and current_setting('timezone') <> 'Pacific/Fiji')::int";
        transactional().each(run -> {
            run.startSharing().push("ok", "sql:set local shop.clerk = 'ann'", unset, "sql:select set_config('shop.clerk', 'bob', true)",
                unset, "sql:set local time zone 'Pacific/Fiji'", unset).assertCommitted(firstAttempts(7));
            assertEquals(7, run.calls().size());
        });
    }

    /** Several rounds, because a session keeps its temporary schema after the first table. */
    @Test
    default void aTemporaryTableEndsWithItsMessage() {
        String script = "sql:create temp table if not exists basket (item int) on commit drop; sql:insert into basket values (1)"
            + "; sql:insert into public.consumer_row (run, job, attempt) select 'basket-%s', 0, count(*) from basket";
        variants().with(Trait.SHARED, Trait.ORDERED).each(run -> {
            run.startSharing();
            for (int alone = 0; alone < 8; alone++) {
                run.push(script.formatted(run.id)).awaitSettled();
            }
            run.push(4, job -> script.formatted(run.id)).assertCommitted(firstAttempts(12));
            assertEquals(1, run.database.number("select max(attempt) from public.consumer_row where run = ?", "basket-" + run.id));
        });
    }

    @Test
    default void aLaterMessageCannotRepairADeferredConstraint() {
        transactional().with(Trait.ORDERED).each(run -> {
            String insert = "sql:insert into public.consumer_seat values ('" + run.id + "')";
            String delete = "sql:delete from public.consumer_seat where run = '" + run.id + "'";
            run.retryLimit(0).startSharing().push(insert, insert, delete, String.join("; ", insert, insert, delete));
            run.assertCommitted("0@1", "2@1", "3@1");
            run.assertDead(Map.of(1, "consumer_seat"));
        });
    }

    @Test
    default void theCallbacksOfAMessageRunBeforeTheNextMessage() {
        transactional().with(Trait.CALLBACKS, Trait.ORDERED).each(run -> {
            run.startSharing().push("ok", "callbacks", "callbacks", "ok").assertCommitted(firstAttempts(4));
            assertEquals(List.of("call 0@1", "call 1@1", "beforeCommit 1", "afterCommit 1", "call 2@1", "beforeCommit 2", "afterCommit 2",
                "call 3@1"), run.driver.journal(run.id, "read").lines().filter(note -> !note.contains(" -1")).toList());
        });
    }

    @Test
    default void exceedingTheIdleTimeoutOfTheDatabaseCountsAsAnAttempt() {
        String idle = "sql:set local idle_in_transaction_session_timeout = 1; work:300; sql:select 1";
        transactional().together(Run::start, run -> {
            run.push(idle).assertCommitted();
            assertEquals(List.of("0@1", "0@2"), run.calls());
        });
    }

    @Test
    default void aMessageThatAJobConsumesSurvivesTheFailureOfAnotherJob() {
        sharedInOrder().each(run -> {
            run.client.apply(new Step().push(Push.to(run.id, "part")));
            run.startSharing().push("consume", "throw | ok").assertCommitted("0@1", "1@2");
        });
    }

    @Test
    default void aPushOutsideTheTransactionHappensOnceForEachAttempt() {
        sharedInOrder().each(run -> {
            run.startSharing().push("ok", "pushOutside; throw | ok").assertCommitted("0@1", "1@2");
            assertEquals(1, run.client.queues().popMany(run.id, "", 60, 10).size());
        });
    }

    @Test
    default void aPushOfAnEntityCallbackOutsideTheTransactionHappensOnce() {
        sharedInOrder().with(Trait.JPA).each(run -> {
            run.startSharing().push("pushInFlush", "ok", "pushInFlush", "ok").assertCommitted(firstAttempts(4));
            assertEquals(2, run.client.queues().popMany(run.id, "", 60, 10).size());
        });
    }
}
