package dev.lockstep.worker.setup;

import dev.lockstep.worker.spi.HandlerContext;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.MessageHandler;
import dev.lockstep.worker.spi.Mode;
import dev.lockstep.worker.spi.QueueHandler;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;

/** An interrupt would commit half of its transaction. */
@ApplicationScoped
@QueueHandler(queue = "careless-transfers", mode = Mode.REGULAR, startOnDeployment = false)
public class TransferHandler implements MessageHandler<String> {
    @Override
    @Transactional
    public HandlerResult onMessage(String transfer, HandlerContext context) throws InterruptedException {
        return HandlerResult.completed();
    }
}
