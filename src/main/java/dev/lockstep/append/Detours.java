package dev.lockstep.append;

import dev.lockstep.message.NewMessage;
import dev.lockstep.platform.database.Pipeline;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * A way around the lock of a crowded work queue. Transactions that append to one partition commit one after the other. A message on a
 * detour is committed outside the partition, and then appended together with others. Somebody has to wait for that, so a transaction takes
 * no detour unless one of the first two methods was called.
 */
@NullMarked
public interface Detours {
    /** Allows them in a caller's transaction, if its commit can be made to wait. */
    void allowForCaller();

    /**
     * Allows them in a handler's transaction, whose commit does not wait.
     *
     * @return after a commit, the arrival of its messages; empty if none has taken a detour
     */
    Supplier<Optional<Arrival>> allowForWorker();

    /**
     * Which messages of a step should take a detour. A transaction gets the same answer for a queue each time.
     *
     * @param pipeline runs next
     * @param unseen those of the messages whose outcome nobody learns
     */
    List<NewMessage> choose(Pipeline pipeline, UUID tenant, List<NewMessage> all, List<NewMessage> unseen);

    /** Adds the statements that store chosen messages. The result leaves out those whose queue has changed since the choice. */
    Supplier<List<NewMessage>> send(Pipeline pipeline, List<NewMessage> chosen);
}
