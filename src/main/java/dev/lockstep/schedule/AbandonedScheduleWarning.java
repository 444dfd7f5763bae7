package dev.lockstep.schedule;

import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.error.LogText;
import dev.lockstep.platform.job.Polled;
import dev.lockstep.platform.security.Caller;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** Warns once about each {@link AbandonedSchedule} that pushes to a running handler of this node. Its query is part of the node's poll. */
@NullMarked
@ApplicationScoped
public class AbandonedScheduleWarning implements Polled {
    private static final System.Logger LOG = System.getLogger(AbandonedScheduleWarning.class.getName());
    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(3);

    /** A running handler. */
    public record Reader(String handler, String queue, String group) {
    }

    @Inject
    private AbandonedScheduleRepository repository;
    @Inject
    private ScheduleJob job;

    private volatile Supplier<List<Reader>> running = List::of;
    private long readAt = System.nanoTime();
    private Set<Map.Entry<String, Reader>> warned = Set.of();

    /** Sets the source of the running handlers. */
    public void follow(Supplier<List<Reader>> handlers) {
        running = handlers;
    }

    @Override
    public Runnable read(Pipeline pipeline) {
        if (System.nanoTime() - readAt < INTERVAL_NANOS) {
            return () -> { };
        }
        readAt = System.nanoTime();
        List<Reader> readers = running.get();
        if (readers.isEmpty()) {
            return () -> warned = Set.of();
        }
        // before the statement, because a deployment may delete or lease a schedule right after it
        Predicate<AbandonedSchedule> isManagedHere = job.lookedAfter();
        Rows<AbandonedSchedule> abandoned = repository.of(pipeline, Caller.DEFAULT_TENANT);
        return () -> warn(abandoned.list().stream().filter(isManagedHere.negate()).toList(), readers);
    }

    private void warn(List<AbandonedSchedule> abandoned, List<Reader> readers) {
        Set<Map.Entry<String, Reader>> found = new HashSet<>();
        for (AbandonedSchedule schedule : abandoned) {
            for (Reader reader : readers) {
                Map.Entry<String, Reader> pair = Map.entry(schedule.name(), reader);
                if (schedule.feeds(reader.queue(), reader.group()) && found.add(pair) && !warned.contains(pair)) {
                    LOG.log(System.Logger.Level.WARNING,
                        LogText.of("The handler " + reader.handler() + " may get runs that it does not expect. " + schedule.advice()));
                }
            }
        }
        warned = found;
    }
}
