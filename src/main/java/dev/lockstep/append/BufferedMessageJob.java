package dev.lockstep.append;

import dev.lockstep.append.DueMessages.Scope;
import dev.lockstep.message.BufferedMessageRepository;
import dev.lockstep.message.PartitionName;
import dev.lockstep.platform.database.DatabaseFailure;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.job.PeriodicJob;
import dev.lockstep.platform.job.PeriodicJob.Run;
import dev.lockstep.platform.json.BackgroundMemory;
import dev.lockstep.platform.maintenance.Switch;
import dev.lockstep.platform.maintenance.Switches;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Stores buffered messages, batch by batch, once push maintenance is over. A partition that fails is skipped for a while and keeps its
 * messages in order; the others go on.
 */
@ApplicationScoped
public class BufferedMessageJob implements PeriodicJob, DueMessages.Source<BufferedMessageJob.Destination> {
    private static final long SKIP_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** A partition with buffered messages. */
    public record Destination(UUID tenant, PartitionName partition) {
    }

    private final Map<Destination, Long> skippedUntil = new ConcurrentHashMap<>();
    /** Left out until the next run. */
    private final Set<Destination> behindDelayed = new HashSet<>();
    private volatile Duration pause = Duration.ZERO;
    private volatile Run latest;

    @Inject
    private BufferedMessageService service;
    @Inject
    private BufferedMessageRepository repository;

    @Inject
    private Transactions transactions;
    @Inject
    private Switches switches;

    @Override
    public String name() {
        return "buffered-messages";
    }

    @Override
    public Duration pause() {
        return pause;
    }

    /** Starts at once when push maintenance ends. */
    void follow(@Observes Switches.Change change) {
        if (change.which() == Switch.PUSH_MAINTENANCE && latest != null) {
            latest.repeat();
        }
    }

    /** False while messages are buffered that could not be stored. */
    public boolean isHealthy() {
        return skippedUntil.isEmpty();
    }

    @Override
    public void run(Run run) {
        latest = run;
        skippedUntil.values().removeIf(until -> until - System.nanoTime() <= 0);
        behindDelayed.clear();
        pause = Duration.ofSeconds(5);
        if (isOn()) {
            DueMessages.appendAll(this, run);
        }
    }

    @Override
    public boolean isOn() {
        return !switches.isOn(Switch.PUSH_MAINTENANCE);
    }

    /** One batch of each tenant, so that a tenant with a large buffer delays no other. */
    @Override
    public List<List<Destination>> due() {
        List<UUID> tenants = transactions.call(repository::tenants);
        if (!tenants.isEmpty()) {
            // a push that began while messages were buffered may still add one after the last was stored
            pause = Duration.ofMillis(500);
        }
        return tenants.stream().map(this::due).filter(batch -> !batch.isEmpty()).toList();
    }

    private List<Destination> due(UUID tenant) {
        List<PartitionName> skipped = Stream.concat(skippedUntil.keySet().stream(), behindDelayed.stream())
            .filter(destination -> destination.tenant().equals(tenant)).map(Destination::partition).toList();
        return transactions.call(() -> repository.firstPartitions(tenant, skipped)).stream().map(name -> new Destination(tenant, name))
            .toList();
    }

    @Override
    public boolean append(List<Destination> due) {
        List<PartitionName> partitions = due.stream().map(Destination::partition).toList();
        return BackgroundMemory.forJob(memory -> transactions.retry(() -> service.storeNext(due.get(0).tenant(), partitions, memory)));
    }

    @Override
    public void setAside(List<Destination> due, RuntimeException failure, Run run) {
        if (failure instanceof Refusal && Scope.of(failure) == Scope.MOMENT || DatabaseFailure.of(failure) == DatabaseFailure.LOCKED) {
            behindDelayed.add(due.get(0));
            return;
        }
        PartitionName partition = due.get(0).partition();
        skippedUntil.put(due.get(0), System.nanoTime() + SKIP_NANOS);
        run.failed("buffered messages of queue %s, partition %s could not be stored".formatted(partition.queue(), partition.partition()),
            failure);
    }
}
