package dev.lockstep.platform.wake;

import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.job.PeriodicJob;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * Notifies the other nodes of what has committed on this one. Everything that commits within a few milliseconds, or while the last
 * notification is being sent, is sent together. If there is no other node, nothing is sent.
 */
@ApplicationScoped
public class NotificationSender implements PeriodicJob {
    private static final long COLLECT_MILLIS = 3;
    /** Events beyond this are dropped: the other nodes find the partitions by themselves within a second. */
    private static final int MAX_PENDING = 10_000;

    @Inject
    private Nodes nodes;
    @Inject
    private Transactions transactions;
    @Inject
    private NotificationRepository notifications;

    private final BlockingQueue<PartitionsReady> pending = new ArrayBlockingQueue<>(MAX_PENDING);

    private record Target(long queueId, Integer groupHash) {
    }

    @Override
    public String name() {
        return "notification-sender";
    }

    @Override
    public Duration pause() {
        return Duration.ZERO;
    }

    void add(@Observes PartitionsReady ready) {
        if (nodes.hasOthers()) {
            pending.offer(ready);
        }
    }

    /** Waits up to a second for an event, and sends it together with those that follow at once. */
    @Override
    public void run(Run run) {
        List<PartitionsReady> events = new ArrayList<>();
        try {
            PartitionsReady first = pending.poll(1, TimeUnit.SECONDS);
            if (first == null) {
                return;
            }
            events.add(first);
            Thread.sleep(COLLECT_MILLIS);
        } catch (InterruptedException e) {
            return; // the other nodes find the partitions by themselves, only later
        }
        pending.drainTo(events);
        transactions.run(() -> notifications.send(Notification.texts(nodes.self(), merge(events))));
    }

    /** One entry for each queue and group, and each partition once in it. */
    static List<RemotePartitionsReady> merge(List<PartitionsReady> events) {
        Map<Target, Set<Long>> partitions = new LinkedHashMap<>();
        for (PartitionsReady event : events) {
            Target target = new Target(event.queueId(), event.group() == null ? null : event.group().hashCode());
            partitions.computeIfAbsent(target, key -> new LinkedHashSet<>()).addAll(event.partitionIds());
        }
        return partitions.entrySet().stream()
            .map(entry -> new RemotePartitionsReady(entry.getKey().queueId(), entry.getKey().groupHash(), List.copyOf(entry.getValue())))
            .toList();
    }
}
