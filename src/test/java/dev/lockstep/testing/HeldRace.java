package dev.lockstep.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;

/** A {@link Race} whose calls must share batches: the first batches cannot write to a table until all other calls have queued. */
public final class HeldRace {
    private HeldRace() {}

    /** Each caller makes one call to Arquillian's server, and each call writes to this table of Lockstep. */
    public static <T> List<T> of(String table, int callers, Race.Runner<T> runner) {
        TestDatabase database = TestDatabase.ofTestServer();
        database.execute("""
            create function held_race() returns trigger language plpgsql set lock_timeout = 0
                as $$ begin perform pg_advisory_xact_lock_shared(6467); return null; end $$;
            create trigger held_race after insert or update on lockstep.%s for each row execute function held_race()""".formatted(table));
        try (SqlSession holder = SqlSession.open(); Management server = Management.ofTestServer()) {
            // connects before any call is held
            server.threadsIn("lead");
            holder.run("select pg_advisory_xact_lock(6467)");
            CompletableFuture<List<T>> results = CompletableFuture.supplyAsync(() -> Race.of(callers, runner));
            Awaitility.await("the calls in BatchCommitter").until(() -> server.threadsIn("lead", "awaitLead"), held -> held >= callers);
            holder.rollback();
            return results.join();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            database.execute("drop function held_race() cascade");
        }
    }
}
