package dev.lockstep.worker;

import dev.lockstep.hold.HandlerQueue;
import dev.lockstep.hold.HandlerQueue.Found;
import dev.lockstep.hold.HeldMessage;
import dev.lockstep.hold.Recheck;
import java.util.List;
import java.util.Map;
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
    /** For each partition whose list was rolled back, how many messages still need a list of their own. */
    private final Map<Long, Integer> repeatedAlone = new ConcurrentHashMap<>();

    /** The fallback takes over if the database finds that a lease is needed, for example because the queue's options have changed. */
    LockingSource(RunningHandler worker, HandlerQueue queue, Services services, MessageSource fallback) {
        this.worker = worker;
        this.queue = queue;
        this.services = services;
        this.fallback = fallback;
    }

    @Override
    public Poll poll(long partitionId) {
        int alone = repeatedAlone.getOrDefault(partitionId, 0);
        int most = alone > 0 ? 1 : worker.plan().messagesPerCall();
        Optional<Found> locked = lock(partitionId, most);
        if (locked.filter(found -> found.messages().isEmpty() && found.recheck().equals(Recheck.NOW)).isPresent()) {
            // the first transaction had to create or move the cursor
            locked = lock(partitionId, most);
        }
        // after a timeout, the cursor stays locked until the database has noticed the closed connection
        boolean isBusy = locked.filter(found -> found.recheck() instanceof Recheck.After).isPresent();
        if (!isBusy) {
            repeatedAlone.remove(partitionId);
        }
        return locked.map(found -> assign(partitionId, alone, found)).orElseGet(() -> fallback.poll(partitionId));
    }

    private Poll assign(long partitionId, int alone, Found found) {
        List<HeldMessage> all = found.messages();
        List<HeldMessage> messages = all.size() > 1 && all.get(0).isRedelivered() ? all.subList(0, 1) : all;
        return new Poll(Assignment.of(messages, ending ->
            end(partitionId, ending instanceof Assignment.Split ? messages.size() : alone - 1, ending.recheck())), found.recheck());
    }

    /** Leaves the transaction open if it has found messages. Empty if they must be leased. */
    private Optional<Found> lock(long partitionId, int most) {
        Optional<Found> found =
            services.transaction().beginWith(worker.plan().timeout(), () -> services.messages().lock(queue, partitionId, most));
        if (found.isEmpty()) {
            services.transaction().rollBack();
        } else if (found.get().messages().isEmpty()) {
            services.transaction().commit();
        }
        return found;
    }

    private void end(long partitionId, int leftAlone, Recheck recheck) {
        if (leftAlone > 0 && recheck.equals(Recheck.NOW)) {
            repeatedAlone.put(partitionId, leftAlone);
        }
        queue.release(partitionId, recheck);
    }
}
