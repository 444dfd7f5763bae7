package dev.lockstep.workqueue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.Management;
import dev.lockstep.testing.SqlSession;
import dev.lockstep.testing.TestDatabase;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.awaitility.Awaitility;

/** Holds the ack of a work queue's first job in the database, so that the acks of all other jobs queue up behind it. */
final class HeldBatch implements AutoCloseable {
    private final TestDatabase database = TestDatabase.ofTestServer();
    private final SqlSession holder = SqlSession.open();
    private final List<CompletableFuture<Http.Response>> calls = new ArrayList<>();

    /** Returns when the first call has its cursor, and all others wait for the next batch. */
    void send(List<JsonNode> jobs, Function<JsonNode, CompletableFuture<Http.Response>> ack) throws IOException, SQLException {
        JsonNode first = jobs.get(0);
        database.execute("""
            create function held_batch() returns trigger language plpgsql set lock_timeout = 0
                as $$ begin perform pg_advisory_xact_lock(6466); return null; end $$;
            create trigger held_batch after update or delete on lockstep.open_message
                for each row when (old.partition_id = %d and old.message_offset = %d) execute function held_batch()"""
            .formatted(first.get("partitionId").asLong(), first.get("offset").asLong()));
        holder.run("select pg_advisory_xact_lock(6466)");
        try (Management server = Management.ofTestServer()) {
            calls.add(ack.apply(first));
            database.awaitWaiting(holder.connection(), "");
            jobs.stream().skip(1).map(ack).forEach(calls::add);
            Awaitility.await("the calls in PendingCall.awaitLead").until(() -> server.threadsIn("awaitLead"), n -> n == jobs.size() - 1);
        }
    }

    /** Lets the first call commit, and returns the responses to all. */
    List<Http.Response> release() {
        holder.rollback();
        return calls.stream().map(CompletableFuture::join).toList();
    }

    @Override
    public void close() {
        holder.close();
        database.execute("drop function if exists held_batch() cascade");
    }
}
