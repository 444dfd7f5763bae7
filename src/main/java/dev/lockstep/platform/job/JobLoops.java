package dev.lockstep.platform.job;

import dev.lockstep.platform.cell.ServerWide;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/** The jobs that have been started. Jobs may call this bean, but not {@link PeriodicJobs}, which starts and stops while they run. */
@NullMarked
@ServerWide
@ApplicationScoped
public class JobLoops {
    private final Map<String, JobLoop> loops = new ConcurrentSkipListMap<>();

    void addAll(Map<String, JobLoop> byName) {
        loops.putAll(byName);
    }

    /** For tests, which pause jobs and run them once. */
    Map<String, JobLoop> byName() {
        return Map.copyOf(loops);
    }

    /** The names of jobs whose last run failed, and that have not succeeded for five minutes. */
    public List<String> failing() {
        return names(JobLoop::isFailing);
    }

    /** The names of jobs that have given no sign for five minutes although they should have. */
    public List<String> stuck() {
        long now = System.nanoTime();
        return names(loop -> loop.isStuck(now));
    }

    private List<String> names(Predicate<JobLoop> which) {
        return loops.entrySet().stream().filter(job -> which.test(job.getValue())).map(Map.Entry::getKey).toList();
    }
}
