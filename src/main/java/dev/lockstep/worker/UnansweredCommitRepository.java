package dev.lockstep.worker;

import dev.lockstep.cursor.CursorLockRepository;
import dev.lockstep.cursor.OpenMessageWriteRepository;
import dev.lockstep.hold.HeldMessage;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/** Waits for a handler's transaction whose connection has broken, and whose commit may still be on its way. */
@NullMarked
@ApplicationScoped
public class UnansweredCommitRepository extends PipelineRepository {
    private static final String LOCK_OPEN_MESSAGE = """
        select true from (select ?::bigint as partition_id, ?::text as consumer_group, ?::bigint as message_offset) a
        cross join lateral (select from lockstep.open_message o where %s for update) o""".formatted(OpenMessageWriteRepository.SAME);

    /** Whether the connection of the transaction that holds the message is closed. */
    static boolean hasLostConnection(HeldMessage held) {
        try {
            return Objects.requireNonNull(held.session()).driver().isClosed();
        } catch (SQLException unusable) {
            return true;
        }
    }

    /** Waits for the handler's transaction to end, by locking the row that it changed to complete the message. */
    void awaitEnd(HeldMessage held) {
        Pipeline pipeline = new Pipeline();
        if (held.isShared()) {
            pipeline.query(LOCK_OPEN_MESSAGE, row -> true, held.partitionId(), held.group(), held.message().offset());
        } else {
            CursorLockRepository.lock(pipeline, List.of(held.taken().cursor()));
        }
        run(pipeline);
    }
}
