package dev.lockstep.consumer;

import static dev.lockstep.consumer.TransactionCases.balance;
import static dev.lockstep.consumer.TransactionCases.firstAttempts;
import static dev.lockstep.consumer.TransactionCases.openAccount;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A method that takes a list gets one transaction, or one step, for it. */
public interface ListCases extends Cases {
    private Variants lists() {
        return variants().with(Trait.LISTS);
    }

    @Test
    default void aListHasTheWaitingMessagesUpToItsLimit() {
        lists().each(run -> {
            run.startWithLists().push(60, job -> "ok").assertCommitted(firstAttempts(60));
            assertEquals(60, run.calls().size());
            assertTrue(run.largestTransaction() <= Driver.MESSAGES_PER_TRANSACTION);
            String transactions = "select count(distinct writer) from " + run.rows() + " where run = ? and job >= 0";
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
        lists().with(Trait.TRANSACTIONAL, Trait.ORDERED).each(run -> {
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
    default void aPushOfAnEntityCallbackOutsideTheTransactionHappensOnce() {
        lists().with(Trait.JPA, Trait.ORDERED).each(run -> {
            run.startWithLists().push("pushInFlush", "ok", "pushInFlush", "ok").assertCommitted(firstAttempts(4));
            assertEquals(2, run.client.queues().popMany(run.id, "", 60, 10).size());
        });
    }

    @Test
    default void aListWhoseCommitFailsAfterItsLeaseComesToAnEnd() {
        EndingCases.assertLateFailureEnds(lists().with(Trait.TRANSACTIONAL), 2);
    }

    @Test
    @Tag("release")
    default void aJobWhoseCommitFailsLateInItsListAndAloneComesToAnEnd() {
        EndingCases.assertLateFailureEnds(lists().with(Trait.TRANSACTIONAL), 1);
    }
}
