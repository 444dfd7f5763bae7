package dev.lockstep.platform.database;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.testing.ServerProcess;
import dev.lockstep.testing.SqlSession;
import dev.lockstep.testing.TestDatabase;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/** An upgrade from 1.0.0 with many stored messages and a long transaction, while others go on writing. */
final class LargeUpgrade {
    private static final String PROGRESS = "/api/v1/bundles/old?queue=orders&consumerGroup=none";
    private static final String APPEND = """
        insert into lockstep.message (partition_id, message_offset, created_at, message_id, transaction_id, payload, encrypted)
        select -2, n, now(), gen_random_uuid(), n, '1', false from generate_series(?::int, ?::int) n""";
    /** Notes how many messages a transaction has read by each command at which it holds a lock that stops writers. */
    private static final String WATCH_LOCKS = """
        create table public.read_under_lock (messages bigint);
        create function public.note_reads() returns event_trigger language plpgsql as $$ begin
            insert into public.read_under_lock
            select pg_stat_get_xact_tuples_returned(m) + pg_stat_get_xact_tuples_fetched(m) from to_regclass('lockstep.message') m
            where exists (select from pg_locks where pid = pg_backend_pid() and locktype = 'relation'
                          and mode in ('ShareLock', 'ShareRowExclusiveLock', 'ExclusiveLock', 'AccessExclusiveLock'));
        end $$;
        create event trigger note_reads on ddl_command_end execute function public.note_reads()""";

    private LargeUpgrade() {
    }

    /** Starts the server on data of format 4, and checks that writes go on while a migration waits for its lock. */
    static void start(ServerProcess server) {
        TestDatabase database = server.database();
        database.execute("""
            insert into lockstep.queue (tenant, name, namespace, task)
            values ('00000000-0000-0000-0000-000000000001', 'beside', '', '')""");
        int stored = Integer.getInteger("upgrade.messages", 100_000);
        database.execute(APPEND, 1, stored);
        database.execute(WATCH_LOCKS);
        AtomicBoolean isOver = new AtomicBoolean();
        AtomicInteger written = new AtomicInteger();
        try (SqlSession slow = SqlSession.open(database).push("beside", "slow"); SqlSession writer = SqlSession.open(database)) {
            writer.run("set lock_timeout = '20s'").commit();
            CompletableFuture<?> writes = CompletableFuture.runAsync(() -> {
                for (int n = stored + 1; !isOver.get(); n++) {
                    writer.push("beside", "quick").run(APPEND, n, n).commit().run("select pg_sleep(0.02)").commit();
                    written.incrementAndGet();
                }
            }, task -> new Thread(task).start());
            try {
                server.launch();
                await().atMost(Duration.ofMinutes(5)).until(() -> database.number("select count(*) from pg_stat_activity"
                    + " where datname = current_database() and pid <> pg_backend_pid() and query like '%lock %intake in access%'") > 0);
                try (SqlSession impatient = SqlSession.open(database).run("set lock_timeout = '1s'")) {
                    await().until(() -> database.number("select count(*) from pg_locks l join pg_database d on d.oid = l.database"
                        + " where d.datname = current_database() and mode = 'AccessExclusiveLock' and not granted") > 0);
                    impatient.push("beside", "behind the migration").run(APPEND, 0, 0).commit();
                }
                int before = written.get();
                await().atMost(Duration.ofMinutes(1)).until(() -> written.get() >= before + 3);
                slow.commit().run("set transaction isolation level repeatable read").run("select 1");
                server.awaitHealthy(Duration.ofMinutes(5));
                long read = database.number("select max(messages) from public.read_under_lock");
                assertTrue(read < 1000, "a migration has read " + read + " messages while writers had to wait");
                // a build waits for older snapshots
                assertEquals(503, server.http().get(PROGRESS).status());
                slow.commit();
                await().atMost(Duration.ofMinutes(3)).until(() -> server.http().get(PROGRESS).status() == 200);
                await().atMost(Duration.ofMinutes(3))
                    .until(() -> database.texts("select name from lockstep.missing_optional_indexes()").isEmpty());
            } finally {
                isOver.set(true);
            }
            writes.join();
        }
        database.execute("delete from lockstep.message where partition_id = -2; drop function public.note_reads cascade");
    }
}
