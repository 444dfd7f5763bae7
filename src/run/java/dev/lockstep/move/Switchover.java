package dev.lockstep.move;

import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Gatherers;
import org.jspecify.annotations.NullMarked;

/** The pause: fences the old database, completes the copy, verifies it and opens it. */
@NullMarked
final class Switchover {
    private static final int SEQUENCES_PER_QUERY = 200;
    /** For each sequence, a query that returns the statement which sets it. */
    private static final String SEQUENCES = """
        select format('select format(%%L, %%L, last_value, is_called) from %%s', 'select setval(%%L, %%s, %%L)', c.oid::regclass,
            c.oid::regclass)
        from %s and c.relkind = 'S'""".formatted(Catalog.RELATIONS);

    private final Session old;
    private final Session fresh;
    private final Copy copy;
    private final Subscription subscription;
    private final Duration limit;
    private final Consumer<String> out;

    Switchover(Session old, Session fresh, Copy copy, Subscription subscription, Duration limit, Consumer<String> out) {
        this.old = old;
        this.fresh = fresh;
        this.copy = copy;
        this.subscription = subscription;
        this.limit = limit;
        this.out = out;
    }

    void run() {
        long start;
        try (Session beside = Session.open(old.address().beside())) {
            List.of(old, fresh, beside).forEach(session -> session.limit(limit.plusSeconds(5)));
            out.accept("Fencing the old database. If this is interrupted, both stay closed until you repeat it.");
            start = System.nanoTime();
            List<String> differences;
            try {
                Fence.raise(beside, old);
                out.accept("The old database is fenced.");
                complete();
                differences = Verification.differences(old, fresh, subscription);
                if (!Fence.isUp(old, old.address())) {
                    throw new MoveFailure("Somebody has allowed connections to the old database.");
                }
            } catch (MoveFailure e) {
                throw undone(e, "repeat the command");
            }
            if (!differences.isEmpty()) {
                throw undone(new MoveFailure("The copy differs from the old database: " + String.join(", ", differences) + "."),
                    "use --cancel, and begin again with an empty new database");
            }
        }
        open();
        out.accept("The new database is open, after a pause of " + Duration.ofNanos(System.nanoTime() - start).toMillis() + " ms.");
    }

    private void complete() {
        List<String> stops = Obstacles.atAnyTime(old, fresh);
        if (!stops.isEmpty()) {
            throw new MoveFailure(String.join(". ", stops) + ".");
        }
        Access.refreshNames(old);
        if (!copy.markerArrives(limit)) {
            throw new MoveFailure("The last changes have not arrived within " + limit.toSeconds() + " s.");
        }
        Access.refreshIds(fresh);
        List<String> queries = old.texts(SEQUENCES);
        for (List<String> some : queries.stream().gather(Gatherers.windowFixed(SEQUENCES_PER_QUERY)).toList()) {
            fresh.execute(String.join("; ", old.texts(String.join(" union all ", some))));
        }
        out.accept("The last changes and the sequences have arrived.");
    }

    /**
     * Another command can only open the new database behind a fence of its own, for which it needs the lock of the old one. So the fence
     * is lowered only while the session that holds that lock is alive.
     */
    private MoveFailure undone(MoveFailure failure, String advice) {
        try {
            old.text("1");
            Fence.lower(old.address());
            return new MoveFailure(failure.getMessage() + " The old database is open again; " + advice + ".", failure);
        } catch (MoveFailure e) {
            return new MoveFailure(failure.getMessage() + " BOTH DATABASES MAY BE CLOSED: repeat the command.", failure);
        }
    }

    /** One transaction. Its commit also makes durable what the replication has written. */
    private void open() {
        try {
            String alter = fresh.alter(fresh.address());
            String id = fresh.literal(fresh.mark(fresh.address(), Mark.MOVES_IN));
            // They may hold locks. An autovacuum gives way after the deadlock timeout.
            Fence.endSessions(fresh);
            fresh.execute(String.join("; ", "set deadlock_timeout = '20ms'", Subscription.DROP, Copy.UNPUBLISH,
                alter + " reset default_transaction_read_only", alter + " reset " + Mark.MOVES_IN.setting(),
                alter + " set " + Mark.MOVED_IN.setting() + " = " + id));
            // a pool reconnects at once, and those sessions would stay read-only
            Fence.endSessions(fresh);
        } catch (MoveFailure e) {
            throw new MoveFailure(e.getMessage() + " BOTH DATABASES MAY BE CLOSED: repeat the command.", e);
        }
    }
}
