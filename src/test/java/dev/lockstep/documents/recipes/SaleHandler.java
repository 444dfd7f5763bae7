package dev.lockstep.documents.recipes;

import dev.lockstep.documents.recipes.SaleHandler.Sale;
import dev.lockstep.worker.spi.HandlerContext;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.MessageHandler;
import dev.lockstep.worker.spi.QueueHandler;
import jakarta.enterprise.context.ApplicationScoped;

/** The handler of docs/workers.md. */
@ApplicationScoped
@QueueHandler(queue = "sales")
public class SaleHandler implements MessageHandler<Sale> {
    @Override
    public HandlerResult onMessage(Sale sale, HandlerContext context) {
        int rows = context.execute("update stock set items = items - ? where article = ?", sale.items(), sale.article());
        return rows == 1 ? HandlerResult.completed() : HandlerResult.deadLetter("no such article");
    }

    /** What was sold. */
    public record Sale(String article, int items) {
    }
}
