package dev.lockstep.append;

import dev.lockstep.message.NewMessage;
import dev.lockstep.platform.database.Pipeline;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * A way around the lock of a crowded work queue. Transactions that append to one partition commit one after the other. A message on a
 * detour is committed outside the partition, and appended together with others before that commit returns.
 */
@NullMarked
public interface Detours {
    /**
     * Which of these messages the current transaction should send on a detour. It gets the same answer for a queue each time.
     *
     * @param pipeline runs next
     */
    List<NewMessage> choose(Pipeline pipeline, UUID tenant, List<NewMessage> candidates);

    /** Adds the statements that store chosen messages. The result leaves out those whose queue has changed since the choice. */
    Supplier<List<NewMessage>> send(Pipeline pipeline, List<NewMessage> chosen);

    /**
     * Lets the commit of the current transaction return at once, for a worker that has other things to do.
     *
     * @return completes when that commit would have returned, if it succeeds; empty if no message is on a detour
     */
    Optional<CompletableFuture<?>> leaveTheWait();
}
