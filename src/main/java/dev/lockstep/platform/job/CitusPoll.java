package dev.lockstep.platform.job;

import dev.lockstep.platform.database.Citus;
import dev.lockstep.platform.database.CitusFunctions;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.Rows;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import org.jspecify.annotations.NullMarked;

/** Notices that {@link Citus} was installed, or has distributed the cell. */
@NullMarked
@ApplicationScoped
public class CitusPoll implements Polled {
    @Inject
    private Citus citus;
    @Inject
    private CitusFunctions functions;

    @Override
    public Runnable read(Pipeline pipeline) {
        Rows<String> stage = pipeline.query(Citus.STAGE, Citus::stageIn);
        return () -> {
            citus.found(stage.list().getFirst());
            if (citus.isDistributed()) {
                functions.sendOnce();
            }
        };
    }
}
