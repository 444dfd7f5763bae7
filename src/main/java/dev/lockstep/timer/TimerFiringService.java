package dev.lockstep.timer;

import dev.lockstep.append.Appends;
import dev.lockstep.append.Origin;
import dev.lockstep.message.NewMessage;
import dev.lockstep.message.PushState;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.json.ReadMemory;
import dev.lockstep.timer.TimerFiringRepository.DueTimer;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

/**
 * Fires timers: pushes their messages and deletes them in one transaction (contract section D.4). A message whose transactionId is in the
 * dedup window of its partition is not stored again; its timer is deleted all the same.
 */
@Stateless
@TransactionAttribute(TransactionAttributeType.REQUIRED)
public class TimerFiringService {
    @Inject
    private Appends appends;
    @Inject
    private TimerFiringRepository timers;

    /** Fires those of a tenant's timers that are still due and that nothing else locks, and returns them without their payloads. */
    public List<DueTimer> fire(UUID tenant, List<TimerKey> keys, Duration lockWait, ReadMemory memory) {
        List<DueTimer> locked = timers.lock(tenant, keys, lockWait, memory);
        if (locked.isEmpty()) {
            return locked;
        }
        List<NewMessage> pushed = locked.stream().map(DueTimer::message).toList();
        Pipeline writing = new Pipeline();
        appends.writeEach(writing, Origin.TIMER, tenant, pushed, appends.lock(Origin.TIMER, tenant, pushed));
        timers.delete(writing, locked);
        timers.run(writing);
        return locked.stream().map(DueTimer::withoutPayload).toList();
    }

    /**
     * Makes a timer a dead letter of its queue, which is created if it does not exist.
     *
     * @return false if the timer was replaced or cancelled in the meantime
     */
    public boolean deadLetter(DueTimer failed, String error, ReadMemory memory) {
        List<DueTimer> locked = timers.lock(failed.tenant(), List.of(failed.key()), memory);
        if (locked.isEmpty() || !locked.get(0).messageId().equals(failed.messageId())) {
            return false;
        }
        PushState state = appends.lock(Origin.TIMER, failed.tenant(), List.of(locked.get(0).message()));
        timers.run(writing -> timers.deadLetter(writing, locked.get(0), state.partitions().get(failed.destination()), error));
        return true;
    }
}
