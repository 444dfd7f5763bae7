package dev.lockstep.timer;

import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.platform.trace.TraceContext;
import dev.lockstep.step.StepResult.TimerSet;
import dev.lockstep.step.Timer;
import dev.lockstep.storage.Storage;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;

/** Schedules and cancels timers that are not part of a step. */
// the container uses the name java:module/TimerService itself
@Stateless(name = "Timers")
@TransactionAttribute(TransactionAttributeType.REQUIRED)
public class TimerService {
    @Inject
    private Storage storage;

    @Inject
    private TimerRepository repository;

    /** Lets a timer fire after a delay from now. The status is {@code absent} if it has fired or was cancelled. */
    public TimerSet move(Caller caller, TimerKey key, Duration delay) {
        return repository.move(caller.tenant(), key, delay);
    }

    /**
     * Applies all timers of a call or none, in the current transaction if there is one.
     *
     * @param trace the trace that their messages continue, or null
     * @return one result for each timer, in order
     * @throws Refusal timers_encrypted_conflict
     */
    public List<TimerSet> apply(Caller caller, List<Timer> timers, TraceContext trace) {
        if (timers.isEmpty()) {
            return List.of();
        }
        TimerState state = repository.runAlone(lock -> repository.lockAndLoad(lock, caller.tenant(), timers)).get();
        TimerParser.encryptedTwice(timers, state.encryptingQueues()).ifPresent(index -> {
            throw new Refusal(ErrorCode.TIMERS_ENCRYPTED_CONFLICT,
                "QTIMER op " + index + ": the queue encrypts what it stores, so encrypted must not be claimed");
        });
        if (timers.stream().anyMatch(Timer.Schedule.class::isInstance)) {
            storage.requireRoom();
        }
        return repository.runAlone(write -> repository.write(write, caller, timers, state, any -> trace)).get();
    }
}
