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

/** An export with progress, a result and cancelling. */
@ApplicationScoped
@QueueDefinition(name = "customer-exports", options = "ordered=false")
@QueueHandler(queue = "customer-exports", mode = Mode.REGULAR, leaseSeconds = 15)
public class Exports implements MessageHandler<Exports.Export> {
    public record Export(String id, int pages) {
    }

    @Inject
    private Sql sql;
    @Inject
    private Lockstep lockstep;
    @Inject
    private OutsideWork files;

    @Transactional
    public void start(Export export) {
        sql.update("insert into public.export (id) values (?)", export.id());
        lockstep.apply(new Step().push(Push.to("customer-exports", export).transactionId(export.id())));
    }

    @Override
    public HandlerResult onMessage(Export export, HandlerContext context) {
        for (int page = 0; page < export.pages(); page++) {
            if (sql.update("update public.export set done = ? where id = ? and state = 'open'", page, export.id()) == 0) {
                return HandlerResult.completed();
            }
            files.writePage(export.id(), page);
        }
        sql.update("update public.export set state = 'finished', done = ?, result = ? where id = ? and state = 'open'",
            export.pages(), files.link(export.id()), export.id());
        return HandlerResult.completed();
    }

    public boolean cancel(String id) {
        return sql.update("update public.export set state = 'cancelled' where id = ? and state = 'open'", id) == 1;
    }
}
