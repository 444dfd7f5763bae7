package dev.lockstep.append;

import dev.lockstep.message.DelayedMessage;
import dev.lockstep.message.PushDecision;
import dev.lockstep.message.PushDecision.Append;
import dev.lockstep.message.PushDecision.Result;
import dev.lockstep.message.PushDecision.Status;
import dev.lockstep.platform.metrics.Metrics;
import dev.lockstep.platform.metrics.Metrics.EnumCounter;
import dev.lockstep.platform.wake.AfterCommit;
import dev.lockstep.platform.wake.PartitionsReady;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/** Counts pushed messages, and fires {@link PartitionsReady} once they are committed: for pushes, steps and timers. */
@ApplicationScoped
public class PushNotifier {
    /** The values of the metric's label. */
    public enum Outcome { QUEUED, DUPLICATE, BUFFERED, DELAYED, ERROR }

    @Inject
    private AfterCommit afterCommit;
    @Inject
    private Metrics metrics;
    private EnumCounter<Outcome> pushed;

    void start(@Observes @Initialized(ApplicationScoped.class) Object started) {
        // creates the bean, so that the metric exists before the first push
    }

    @PostConstruct
    void register() {
        pushed = metrics.counter("lockstep.messages.pushed", "Messages pushed", "outcome", Outcome.class);
    }

    /** Counts and notifies when the current transaction has committed. */
    public void notifyAfterCommit(UUID tenant, PushDecision decision) {
        afterCommit.fire(ready(tenant, decision.appends()));
        afterCommit.run(() -> decision.results().forEach(this::count));
        if (!decision.delayed().isEmpty()) {
            afterCommit.fire(List.of(DelayedMessage.Added.now(
                decision.delayed().stream().mapToLong(one -> one.message().attributes().delayMillis()).min().orElseThrow())));
        }
    }

    private static List<PartitionsReady> ready(UUID tenant, List<Append> appends) {
        Map<Long, String> names = new HashMap<>();
        Map<Long, Set<Long>> partitions = new HashMap<>();
        for (Append append : appends) {
            names.put(append.partition().queueId(), append.message().queue());
            partitions.computeIfAbsent(append.partition().queueId(), any -> new HashSet<>()).add(append.partition().id());
        }
        List<PartitionsReady> events = new ArrayList<>();
        partitions.forEach((queueId, ids) -> events.add(new PartitionsReady(tenant, names.get(queueId), queueId, null, List.copyOf(ids))));
        return events;
    }

    private void count(Result result) {
        if (result.status() == Status.QUEUED) {
            pushed.add(result.original().isDelayed() ? Outcome.DELAYED : Outcome.QUEUED);
        } else if (result.status() != Status.DETOURED) {
            pushed.add(Outcome.DUPLICATE);
        }
    }

    /** Counts messages that are buffered or too large. It waits for the commit: a batch that fails is repeated, call by call. */
    public void countAfterCommit(Outcome outcome, int messages) {
        if (messages > 0) {
            afterCommit.run(() -> pushed.add(outcome, messages));
        }
    }
}
