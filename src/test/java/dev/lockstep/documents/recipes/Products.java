package dev.lockstep.documents.recipes;

import dev.lockstep.step.Lockstep;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.worker.spi.HandlerContext;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.MessageHandler;
import dev.lockstep.worker.spi.Mode;
import dev.lockstep.worker.spi.QueueDefinition;
import dev.lockstep.worker.spi.QueueHandler;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.util.List;

/** A unique job, which indexes a product after its last change. */
@ApplicationScoped
@QueueDefinition(name = "reindex", options = {"retentionEnabled=true", "completedRetentionSeconds=3600"})
@QueueHandler(queue = "reindex", mode = Mode.REGULAR, concurrency = 4, leaseSeconds = 15)
public class Products implements MessageHandler<String> {
    @Inject
    private Sql sql;
    @Inject
    private Lockstep lockstep;
    @Inject
    private OutsideWork search;

    @Transactional
    public void rename(String id, String name) {
        sql.update("update public.product set name = ?, version = version + 1 where id = ?", name, id);
        lockstep.apply(new Step().push(Push.to("reindex", id).partition(id)));
    }

    @Override
    public HandlerResult onMessage(String id, HandlerContext context) {
        List<Object> product = sql.row("select name, version from public.product where id = ? and indexed < version", id);
        if (!product.isEmpty()) {
            search.index(id, product.get(0));
            sql.update("update public.product set indexed = ? where id = ?", product.get(1), id);
        }
        return HandlerResult.completed();
    }
}
