package dev.lockstep.bundle;

import dev.lockstep.platform.OwnThreads;
import dev.lockstep.platform.configuration.Setting;
import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.platform.database.DeferredIndexes;
import dev.lockstep.platform.job.PeriodicJob;
import dev.lockstep.platform.job.PeriodicJob.Run;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Has the deferred indexes built after an upgrade, in a thread of its own: that may last longer than a job may be silent. */
@NullMarked
@ApplicationScoped
public class IndexJob implements PeriodicJob {
    @Inject
    private Settings settings;
    @Inject
    private DeferredIndexes indexes;
    @Inject
    private OwnThreads threads;

    private @Nullable Thread builder;

    @Override
    public String name() {
        return "bundle-indexes";
    }

    @Override
    public Duration pause() {
        return Duration.ofSeconds(indexes.areReady() ? 60 : 2);
    }

    @Override
    public void beforeFirstRequest() {
        indexes.check();
    }

    @Override
    public void run(Run run) {
        if (!indexes.check() && settings.flag(Setting.MIGRATE) && (builder == null || !builder.isAlive())) {
            builder = threads.newThread(() -> build(run));
            builder.setName("lockstep-indexes");
            builder.start();
        }
    }

    private void build(Run run) {
        try {
            indexes.build();
            indexes.check();
        } catch (RuntimeException e) {
            run.failed("an index could not be built", e);
        }
    }

    @PreDestroy
    void stop() {
        if (builder != null && builder.isAlive()) {
            indexes.cancel();
        }
    }
}
