package dev.lockstep.consumer;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** Where a call is when a timeout or a shutdown gives it up. */
public enum Stuck {
    IN_A_SLEEP("gate"),
    IN_A_SOCKET("socket"),
    IN_SQL("endlessSql"),
    /** Its own transaction has written a row, and the interrupt leaves it as a checked exception. */
    IN_ITS_OWN_TRANSACTION("own:gate"),
    IN_A_SOCKET_IN_TWO_OWN_TRANSACTIONS("own:own:socket"),
    IN_SQL_IN_ITS_OWN_TRANSACTION("own:endlessSql");

    private static final String ENDLESS = " from pg_stat_activity where state = 'active' and query = 'select pg_sleep(300) -- ' || ?";

    final String script;

    Stuck(String script) {
        this.script = script;
    }

    /** Only Spring shows Lockstep a call's own transactions. Lists are left out where their connections would exceed the pool. */
    boolean appliesTo(Variant variant) {
        boolean needsSpring = this == IN_A_SOCKET_IN_TWO_OWN_TRANSACTIONS || this == IN_SQL_IN_ITS_OWN_TRANSACTION;
        boolean exceedsPool = this == IN_ITS_OWN_TRANSACTION && variant.returnsStepForList();
        return !variant.has(Trait.JMS_CONTAINER) && !exceedsPool
            && (!needsSpring || variant.has(Trait.SPRING) && !variant.has(Trait.LISTS));
    }

    void awaitCall(Run run) {
        if (script.endsWith("endlessSql")) {
            await("the statement").until(() -> run.database.number("select count(*)" + ENDLESS, run.id) == 1);
        } else {
            run.awaitGate();
        }
    }

    /** No statement runs, no transaction is open, and the pool has all its connections back, even while the call goes on. */
    void assertNoConnectionIsLeft(Run run) {
        if (this == IN_SQL && !run.has(Trait.TRANSACTIONAL)) {
            // Lockstep cannot see this connection, so the application's query timeout has to end the statement
            run.database.texts("select pg_cancel_backend(pid)" + ENDLESS, run.id);
        }
        await().untilAsserted(() -> {
            assertEquals(0, run.database.number("select count(*)" + ENDLESS, run.id), "running statements");
            assertEquals(0, run.database.number("select count(*) from pg_locks where relation = 'public.consumer_row'::regclass"
                + " and mode = 'RowExclusiveLock'"), "open transactions");
            run.driver.assertPoolIsIdle();
        });
    }
}
