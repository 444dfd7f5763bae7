package dev.lockstep.timer;

import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.input.Warnings;
import dev.lockstep.step.Timer;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Tells a caller over HTTP which queues of its bundles throw work away, because such work counts as done. */
@NullMarked
@ApplicationScoped
public class AfterWarnings {
    @Inject
    private WaitingTimerRepository repository;
    @Inject
    private Transactions transactions;

    /** Takes a round trip only if a timer waits for a bundle. */
    public void add(UUID tenant, List<Timer> timers) {
        List<String> queues = timers.stream().flatMap(timer -> Stream.ofNullable(timer instanceof Timer.Schedule one ? one.after() : null))
            .flatMap(bundle -> bundle.queues().stream()).distinct().toList();
        if (!queues.isEmpty()) {
            transactions.call(() -> repository.optionsThatDropWork(tenant, queues)).forEach((queue, option) -> Warnings.add(
                "the queue " + Warnings.shown(queue) + " throws work away by " + option + ", and such a member counts as done"));
        }
    }
}
