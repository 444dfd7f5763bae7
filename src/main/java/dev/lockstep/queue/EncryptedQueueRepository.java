package dev.lockstep.queue;

import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.SqlArray;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** Knows which queues encrypt their payloads, including deleted ones, which will do so when they are created again. */
@NullMarked
@ApplicationScoped
public class EncryptedQueueRepository extends PipelineRepository {
    private static final String AMONG = "select name from lockstep.encrypted_queue where tenant = ? and name = any (?::text[])";
    private static final String LOCK = "select name from lockstep.encrypted_queue where tenant = ? and name = ? for update";
    private static final String FORGET = "delete from lockstep.encrypted_queue e where e.tenant = ? and e.name = ?";
    private static final String FORGET_DELETED =
        FORGET + " and not exists (select from lockstep.queue q where q.tenant = e.tenant and q.name = e.name)";
    /** The lock is advisory, because neither the queue nor its row here may exist yet. */
    private static final String AWAIT_CHECKS = "select pg_advisory_xact_lock(hashtextextended(?, 0))";
    private static final String HOLD_OFF = "select pg_advisory_xact_lock_shared(hashtextextended(?, 0))";

    /** Adds the statement that selects the encrypted ones among some queues. */
    public static Rows<String> among(Pipeline pipeline, UUID tenant, List<String> queues) {
        return pipeline.query(AMONG, row -> row.getString("name"), tenant, SqlArray.texts(queues));
    }

    /** Whether the queue is not encrypted. Nobody can turn its encryption on before this transaction ends. */
    public boolean staysPlain(UUID tenant, String queue) {
        Pipeline pipeline = new Pipeline();
        pipeline.query(HOLD_OFF, _ -> true, lockName(tenant, queue));
        Rows<String> encrypted = among(pipeline, tenant, List.of(queue));
        run(pipeline);
        return encrypted.count() == 0;
    }

    /** Waits for the transactions that rely on {@link #staysPlain}, and makes later ones wait for this one. */
    void awaitPlainWrites(UUID tenant, String queue) {
        select(AWAIT_CHECKS, _ -> true, lockName(tenant, queue));
    }

    private static String lockName(UUID tenant, String queue) {
        return "encryption of " + tenant + " " + queue;
    }

    /** Lets this transaction end the encryption of a queue that it has locked, even if it has just created it. */
    void forget(UUID tenant, String queue) {
        change(FORGET, tenant, queue);
    }

    /** Lets the next queue of this name be a plain one. Does nothing if another call has created it meanwhile. */
    public void forgetDeleted(UUID tenant, String queue) {
        Pipeline pipeline = new Pipeline();
        pipeline.query(LOCK, _ -> true, tenant, queue);
        pipeline.update(FORGET_DELETED, tenant, queue);
        run(pipeline);
    }
}
