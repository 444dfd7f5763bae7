package dev.lockstep.timer;

import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.input.Warnings;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.step.Timer;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Tells a caller over HTTP why a bundle may be done too early: a queue is missing, or throws work away. */
@NullMarked
@ApplicationScoped
public class AfterWarnings {
    @Inject
    private WaitingTimerRepository repository;
    @Inject
    private Transactions transactions;

    /** Takes a round trip only if a timer of the step waits for a bundle. */
    public void add(UUID tenant, Step step) {
        if (!step.timers().isEmpty()) {
            add(tenant, step.timers(),
                step.operations().stream().filter(Push.class::isInstance).map(push -> ((Push) push).queue()).toList());
        }
    }

    /** @param pushedTo the queues that the same call creates if they are missing */
    void add(UUID tenant, List<Timer> timers, List<String> pushedTo) {
        List<String> queues = timers.stream().flatMap(timer -> Stream.ofNullable(timer instanceof Timer.Schedule one ? one.after() : null))
            .flatMap(bundle -> bundle.queues().stream()).distinct().toList();
        if (!queues.isEmpty()) {
            transactions.call(() -> repository.optionsThatDropWork(tenant, queues)).forEach((queue, option) -> {
                if (!option.isEmpty()) {
                    Warnings.add("the queue " + Warnings.shown(queue) + " throws work away by " + option + ", and that counts as done");
                } else if (!pushedTo.contains(queue)) {
                    Warnings.add("there is no queue " + Warnings.shown(queue) + " yet, and a bundle without members is done at once");
                }
            });
        }
    }
}
