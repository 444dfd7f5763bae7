package dev.lockstep.platform.database;

import jakarta.enterprise.context.ApplicationScoped;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** Reads on the connection of an application's transaction, and leaves that transaction as it was, even if the read fails. */
@NullMarked
@ApplicationScoped
public class CallersConnection extends PipelineRepository {
    /** The reads must use pipelines and no EJB, because an exception of JPA or of an EJB marks the transaction for rollback. */
    public <T> T read(Supplier<T> reads) {
        return planner.shareDuring(() -> {
            run(Pipeline.ofCommand("savepoint lockstep_read"));
            try {
                return reads.get();
            } finally {
                // also frees the locks of the tables that were read
                Pipeline back = Pipeline.ofCommand("rollback to savepoint lockstep_read");
                back.command("release savepoint lockstep_read");
                run(back);
            }
        });
    }
}
