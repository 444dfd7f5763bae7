package dev.lockstep.worker;

import dev.lockstep.hold.HandlerQueue;
import dev.lockstep.hold.HandlerQueue.Found;
import dev.lockstep.hold.HeldMessage;
import dev.lockstep.hold.Recheck;
import dev.lockstep.worker.Assignment.Ending;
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
    /** For each partition, the offsets of a list that was rolled back. Each of these messages needs a list of its own. */
    private final Map<Long, Offsets> repeatedAlone = new ConcurrentHashMap<>();

    private record Offsets(long first, long last) {
        /** Whether some of these messages may still follow what a poll has found. A partition may wait for a retry or a lock. */
        boolean continuesAfter(Found found) {
            if (found.messages().isEmpty()) {
                return found.recheck() instanceof Recheck.After;
            }
            long offset = found.messages().getFirst().message().offset();
            return first <= offset && offset < last;
        }
    }

    /** The fallback takes over if the database finds that a lease is needed, for example because the queue's options have changed. */
    LockingSource(RunningHandler worker, HandlerQueue queue, Services services, MessageSource fallback) {
        this.worker = worker;
        this.queue = queue;
        this.services = services;
        this.fallback = fallback;
    }

    @Override
    public Poll poll(long partitionId) {
        int most = repeatedAlone.containsKey(partitionId) ? 1 : worker.plan().messagesPerCall();
        Optional<Found> locked = lock(partitionId, most);
        if (locked.isEmpty() && queue.expectsLarge()) {
            // the fast claim has left a large message to the general one
            locked = lock(partitionId, most);
        }
        if (locked.filter(found -> found.messages().isEmpty() && found.recheck().equals(Recheck.NOW)).isPresent()) {
            // the first transaction had to create or move the cursor
            locked = lock(partitionId, most);
        }
        Offsets list = repeatedAlone.get(partitionId);
        if (list != null && locked.filter(list::continuesAfter).isEmpty()) {
            repeatedAlone.remove(partitionId);
        }
        return locked.map(found -> assign(partitionId, found)).orElseGet(() -> fallback.poll(partitionId));
    }

    private Poll assign(long partitionId, Found found) {
        List<HeldMessage> all = found.messages();
        List<HeldMessage> messages = all.size() > 1 && all.getFirst().isRedelivered() ? all.subList(0, 1) : all;
        all.subList(messages.size(), all.size()).forEach(HeldMessage::releaseMemory);
        return new Poll(Assignment.of(messages, ending -> end(partitionId, messages, ending)), found.recheck());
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

    private void end(long partitionId, List<HeldMessage> messages, Ending ending) {
        if (ending instanceof Assignment.Split) {
            // they are claimed anew
            messages.forEach(HeldMessage::releaseMemory);
            repeatedAlone.put(partitionId,
                new Offsets(messages.getFirst().message().offset(), messages.getLast().message().offset()));
        }
        queue.release(partitionId, ending.recheck());
    }
}
