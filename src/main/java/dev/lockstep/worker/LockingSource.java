package dev.lockstep.worker;

import dev.lockstep.hold.HandlerQueue;
import dev.lockstep.hold.HandlerQueue.Found;
import dev.lockstep.hold.Recheck;
import dev.lockstep.worker.Assignment.Ending;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;

/** Claims the messages of an ordered partition inside the handler's transaction, by locking its cursor. A crash leaves no lease. */
@NullMarked
final class LockingSource implements MessageSource {
    private final RunningHandler worker;
    private final HandlerQueue queue;
    private final Services services;
    private final MessageSource fallback;
    /** For each partition whose shared transaction was rolled back, how many messages still need a transaction of their own. */
    private final Map<Long, Integer> unshared = new ConcurrentHashMap<>();

    /** The fallback takes over if the database finds that a lease is needed, for example because the queue's options have changed. */
    LockingSource(RunningHandler worker, HandlerQueue queue, Services services, MessageSource fallback) {
        this.worker = worker;
        this.queue = queue;
        this.services = services;
        this.fallback = fallback;
    }

    @Override
    public Poll poll(long partitionId) {
        int alone = Objects.requireNonNullElse(unshared.remove(partitionId), 0);
        int most = alone > 0 ? 1 : worker.plan().batch();
        Optional<Found> locked = lock(partitionId, most);
        if (locked.filter(found -> found.messages().isEmpty() && found.recheck().equals(Recheck.NOW)).isPresent()) {
            // the first transaction had to create or move the cursor
            locked = lock(partitionId, most);
        }
        return locked.map(found -> new Poll(Assignment.of(found.messages(), ending -> end(partitionId, alone, ending)), found.recheck()))
            .orElseGet(() -> fallback.poll(partitionId));
    }

    /** Leaves the transaction open if it has found messages. Empty if they must be leased. */
    private Optional<Found> lock(long partitionId, int most) {
        Optional<Found> found =
            services.transaction().beginWith(worker.plan().timeoutSeconds(), () -> services.messages().lock(queue, partitionId, most));
        if (found.isEmpty()) {
            services.transaction().rollBack();
        } else if (found.get().messages().isEmpty()) {
            services.transaction().commit();
        }
        return found;
    }

    private void end(long partitionId, int alone, Ending ending) {
        int left = ending.undone().isEmpty() ? alone - 1 : ending.undone().size();
        if (left > 0 && ending.recheck().equals(Recheck.NOW)) {
            unshared.put(partitionId, left);
        }
        queue.release(partitionId, ending.recheck());
    }
}
