package dev.lockstep.testing;

/** Lets a commit fail on any server, without a relay. PostgreSQL rolls back. */
public enum FailingCommit {
    NONE("null"),
    /** PostgreSQL answers with an error. */
    REFUSE("raise exception 'refused' using errcode = '23514'"),
    /** PostgreSQL closes the connection. */
    BREAK("perform pg_terminate_backend(pg_backend_pid()), pg_sleep(10)");

    private final String action;

    FailingCommit(String action) {
        this.action = action;
    }

    /** Applies this failure to the next commit that updates the row with this {@code name}. */
    public void once(TestDatabase database, String table, String name) {
        database.execute("""
            create sequence %1$s;
            create function %1$s() returns trigger language plpgsql as $$
            begin if nextval('%1$s') = 1 then %2$s; end if; return null; end $$;
            create constraint trigger %1$s after update on %3$s deferrable initially deferred
            for each row when (new.name = '%4$s') execute function %1$s()"""
            .formatted(Broker.unique("failing").replace('-', '_'), action, table, name));
    }
}
