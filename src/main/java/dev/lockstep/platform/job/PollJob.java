package dev.lockstep.platform.job;

import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Transactions;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;

/**
 * Reads everything that each server must know within a second. It takes one round trip for everything, because this is most of what an idle
 * server costs.
 */
@ApplicationScoped
public class PollJob implements PeriodicJob {
    /** Leaves time for the run itself. */
    private static final Duration PAUSE = Duration.ofMillis(900);

    /** Runs the pipeline. */
    @ApplicationScoped
    static class PollRepository extends PipelineRepository {
    }

    @Inject
    private Instance<Polled> beans;
    @Inject
    private PollRepository repository;
    @Inject
    private Transactions transactions;
    private List<Polled> all;

    @PostConstruct
    void find() {
        all = beans.stream().toList();
    }

    @Override
    public String name() {
        return "poll";
    }

    @Override
    public Duration pause() {
        return PAUSE;
    }

    /** So that a restart does not interrupt a maintenance mode or a pause. */
    @Override
    public void beforeFirstRequest() {
        refresh();
    }

    @Override
    public void run(Run run) {
        refresh();
    }

    /** Reads everything now. One call at a time, so that an older result does not replace a newer one. */
    public synchronized void refresh() {
        Pipeline pipeline = new Pipeline();
        List<Runnable> results = all.stream().map(one -> one.read(pipeline)).toList();
        transactions.run(() -> repository.run(pipeline));
        results.forEach(Runnable::run);
    }
}
