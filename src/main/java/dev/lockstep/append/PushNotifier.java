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
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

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
        Map<String, List<Append>> byQueue = decision.appends().stream().collect(Collectors.groupingBy(append -> append.message().queue()));
        afterCommit.fire(byQueue.values().stream().map(appends -> ready(tenant, appends)).toList());
        afterCommit.run(() -> decision.results().stream().filter(result -> result.status() != Status.DETOURED).forEach(this::count));
        if (!decision.delayed().isEmpty()) {
            afterCommit.fire(List.of(new DelayedMessage.Added(
                decision.delayed().stream().mapToLong(one -> one.message().attributes().delayMillis()).min().orElseThrow())));
        }
    }

    private static PartitionsReady ready(UUID tenant, List<Append> appends) {
        Append any = appends.get(0);
        Set<Long> partitionIds = appends.stream().map(append -> append.partition().id()).collect(Collectors.toSet());
        return new PartitionsReady(tenant, any.message().queue(), any.partition().queueId(), null, List.copyOf(partitionIds));
    }

    private void count(Result result) {
        pushed.add(result.status() != Status.QUEUED ? Outcome.DUPLICATE : result.original().isDelayed() ? Outcome.DELAYED : Outcome.QUEUED);
    }

    /** Counts messages that are buffered or too large. It waits for the commit: a batch that fails is repeated, call by call. */
    public void countAfterCommit(Outcome outcome, int messages) {
        if (messages > 0) {
            afterCommit.run(() -> pushed.add(outcome, messages));
        }
    }
}
