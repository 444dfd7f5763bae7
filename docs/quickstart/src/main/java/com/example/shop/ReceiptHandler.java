package com.example.shop;

import dev.lockstep.worker.spi.HandlerContext;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.MessageHandler;
import dev.lockstep.worker.spi.Mode;
import dev.lockstep.worker.spi.QueueHandler;
import jakarta.enterprise.context.ApplicationScoped;
import java.lang.System.Logger.Level;

/** Sends receipts. A mail cannot be rolled back, so this handler runs outside any transaction. After a crash it can get a message again. */
@ApplicationScoped
@QueueHandler(queue = "shop-receipts", group = "mail", mode = Mode.REGULAR)
public class ReceiptHandler implements MessageHandler<OrderPlaced> {
    private static final System.Logger LOG = System.getLogger(ReceiptHandler.class.getName());

    @Override
    public HandlerResult onMessage(OrderPlaced order, HandlerContext context) {
        // call your mail server here
        LOG.log(Level.INFO, "Receipt for {0}: {1} paid {2}", order.id(), order.customer(), order.total());
        return HandlerResult.completed();
    }
}
