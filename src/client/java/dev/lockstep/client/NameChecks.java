package dev.lockstep.client;

import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.step.Typos;
import org.jspecify.annotations.NullMarked;

/** Gives {@link Typos} the names with which a call may create a queue, a group or a schedule. */
@NullMarked
final class NameChecks {
    private NameChecks() {
    }

    static void check(Subscription subscription) {
        Typos.checkName("queue", subscription.queue());
        Typos.checkName("group", subscription.group());
    }

    /** The partitions of a step are data, not settings. */
    static void check(Step step) {
        for (Object operation : step.operations()) {
            if (operation instanceof Push push) {
                Typos.checkName("queue", push.queue());
            }
        }
        step.timers().forEach(timer -> Typos.checkName("queue", timer.queue()));
    }

    static void checkSchedule(String name, Push message) {
        Typos.checkName("schedule", name);
        Typos.checkName("queue", message.queue());
        Typos.checkName("partition", message.partition());
    }
}
