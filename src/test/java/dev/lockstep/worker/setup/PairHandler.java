package dev.lockstep.worker.setup;

import dev.lockstep.step.Push;
import dev.lockstep.worker.spi.HandlerContext;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.MessageHandler;
import dev.lockstep.worker.spi.QueueHandler;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.Dependent;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Handles two messages at once, and pushes for each which instance it was. */
@Dependent
@QueueHandler(queue = "pairs", concurrency = 2)
public class PairHandler implements MessageHandler<String> {
    private static final CountDownLatch BOTH = new CountDownLatch(2);

    private final String instance = UUID.randomUUID().toString();

    @Override
    public HandlerResult onMessage(String replyTo, HandlerContext context) throws InterruptedException {
        BOTH.countDown();
        BOTH.await(20, TimeUnit.SECONDS);
        context.push(Push.to(replyTo, instance));
        return HandlerResult.completed();
    }

    @PreDestroy
    void end() {
        System.getLogger(PairHandler.class.getName()).log(System.Logger.Level.INFO, "destroyed " + instance);
    }
}
