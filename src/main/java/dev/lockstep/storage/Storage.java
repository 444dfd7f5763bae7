package dev.lockstep.storage;

import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.LimitRefusal;
import dev.lockstep.platform.metrics.Metrics;
import dev.lockstep.storage.StorageRepository.Measurement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Tells calls and people whether there is room. Nothing here reads the database. */
@NullMarked
@ApplicationScoped
public class Storage {
    private static final double LOW_SHARE = 0.8;
    private static final long NOTICED_BYTES = 10 * StorageJob.MEGABYTE;
    private static final String GOES_ON = ": new messages are refused, while pops, acks and deletions go on";

    @Inject
    private StorageJob job;

    @Inject
    private DiskReserve reserve;

    void start(@Observes @Initialized(ApplicationScoped.class) Object application, Metrics metrics) {
        metrics.gauge("lockstep.storage.used.bytes", "Data in the tables, estimated", () -> figure(Measurement::usedBytes));
        metrics.gauge("lockstep.storage.file.bytes", "Size of their files", () -> figure(Measurement::fileBytes));
        metrics.gauge("lockstep.storage.daily.growth.bytes", "Growth of the data in a day", () -> figure(Measurement::growthPerDay));
        metrics.gauge("lockstep.storage.budget.bytes", "Data at which new messages are refused; 0 for none", job::budget);
        metrics.gauge("lockstep.storage.full", "1 while writes are refused for lack of room", () -> shortage().isPresent() ? 1 : 0);
    }

    private double figure(Function<Measurement, @Nullable Long> which) {
        return job.latest().map(which).map(Long::doubleValue).orElse(Double.NaN);
    }

    /** Why new messages are refused, if they are. */
    public Optional<String> refusal() {
        if (reserve.isSpent()) {
            return Optional.of("The disk of the database is full" + GOES_ON);
        }
        return job.isOverBudget() ? Optional.of("The storage budget is used up" + GOES_ON) : Optional.empty();
    }

    /** Throws the {@link Refusal} {@code storage_full} while new messages are refused. */
    public void requireRoom() {
        refusal().ifPresent(why -> {
            throw new LimitRefusal(ErrorCode.STORAGE_FULL, why);
        });
    }

    /** Why writes are refused, by this server or lately by the database. */
    public Optional<String> shortage() {
        return refusal().or(() -> reserve.hasRefusedLately()
            ? Optional.of("The database has recently rejected writes because its disk was full") : Optional.empty());
    }

    /** A warning if most of the budget is used. */
    public Optional<String> warning() {
        return job.latest().map(Measurement::usedBytes)
            .filter(used -> job.budget() > 0 && !job.isOverBudget() && used >= job.budget() * LOW_SHARE)
            .map(used -> 100 * used / job.budget() + " % of the storage budget is used");
    }

    /** A sentence for each large queue that keeps settled messages for ever, the largest first. */
    public Map<String, String> hoards(UUID tenant) {
        Map<String, String> hoards = new LinkedHashMap<>();
        job.queues(tenant).stream().filter(queue -> queue.keepsSettled() && queue.usedBytes() >= NOTICED_BYTES)
            .forEach(queue -> hoards.put(queue.queue(), String.format(Locale.ROOT, "%s holds %,d MB, and keeps settled messages forever",
                queue.queue(), queue.usedBytes() / StorageJob.MEGABYTE)));
        return hoards;
    }
}
