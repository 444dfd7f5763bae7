package dev.lockstep.testing;

import java.util.List;

/** Fills a queue by SQL with finished orders: a partition for each order, with five messages that all groups have settled. */
public final class OldInstallation {
    public static final List<String> GROUPS = List.of("billing", "mail", "shipping");
    public static final int MESSAGES_PER_ORDER = 5;

    /** The triggers would take most of the time, so the script writes the tables of keys itself. */
    private static final String FINISHED = """
        do $$
        declare
            chosen bigint := (select id from lockstep.queue where name = '%1$s');
            groups text[] := '{%3$s}';
            known bigint := (select count(*) from lockstep.partition where queue_id = chosen and name like 'order-%%');
        begin
            set local session_replication_role = replica;
            insert into lockstep.consumer_group (queue_id, name, mode, start_at, registered_at)
            select chosen, g, 'all', 'epoch', now() - interval '1 year' from unnest(groups) g where g <> '__QUEUE_MODE__'
            on conflict do nothing;
            with made as (
                insert into lockstep.partition (queue_id, name, next_offset, largest_message, created_at, last_created_at)
                select chosen, 'order-' || i, %4$d, 20, at, at + (%4$d - 1) * interval '1 second'
                from generate_series(known + 1, known + %2$d) i,
                    lateral (select now() - interval '1 year' + i * interval '20 seconds' as at) t
                returning id, name, created_at, last_created_at
            ), names as (insert into lockstep.partition_key select chosen, name from made
            ), numbers as (insert into lockstep.partition_number select id from made
            ), keys as (insert into lockstep.cursor_key select id, unnest(groups) from made
            ), cursors as (
                insert into lockstep.cursor (partition_id, consumer_group, committed, total_consumed, last_consumed_at)
                select id, unnest(groups), %4$d - 1, %4$d, last_created_at + interval '1 second' from made)
            insert into lockstep.message (partition_id, message_offset, message_id, transaction_id, created_at, payload)
            select id, n, md5(name || '/' || n)::uuid, name || '/' || n, created_at + n * interval '1 second', '{"step":' || n || '}'
            from (select *, generate_series(0, %4$d - 1) as n from made) m;
        end $$""";

    private static final String ABANDONED = """
        insert into lockstep.consumer_group (queue_id, name, mode, start_at)
        select q.id, 'abandoned-' || i, case when i % 2 = 0 then 'all' else 'new' end, now() - i * interval '1 day'
        from lockstep.queue q, generate_series(1, ?) i where q.name = ?""";

    private OldInstallation() {
    }

    /** Adds orders to an existing queue. Their partitions are {@code order-1}, {@code order-2} and so on. */
    public static void addOrders(TestDatabase database, String queue, int orders, List<String> groups) {
        database.execute(FINISHED.formatted(queue, orders, String.join(",", groups), MESSAGES_PER_ORDER));
    }

    /** Registers groups that never read anything. */
    public static void addAbandonedGroups(TestDatabase database, String queue, int groups) {
        database.execute(ABANDONED, groups, queue);
    }

    /** Leaves the tables as autovacuum would have. */
    public static void vacuum(TestDatabase database) {
        database.execute("vacuum (analyze) lockstep.queue, lockstep.consumer_group, lockstep.partition, lockstep.cursor, lockstep.message");
    }
}
