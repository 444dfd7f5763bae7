package dev.lockstep.timer;

import dev.lockstep.step.Timer;

/** What names a timer of a tenant. */
public record TimerKey(String queue, String timerKey) {
    static TimerKey of(Timer timer) {
        return new TimerKey(timer.queue(), timer.timerKey());
    }
}
