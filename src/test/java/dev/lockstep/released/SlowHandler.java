package dev.lockstep.released;

import dev.lockstep.worker.spi.HandlerContext;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.MessageHandler;
import dev.lockstep.worker.spi.QueueHandler;
import jakarta.enterprise.context.ApplicationScoped;
import org.jspecify.annotations.NullMarked;

/** Works in its transaction for as many milliseconds as the payload says, and reports the number of its attempt. */
@NullMarked
@ApplicationScoped
@QueueHandler(queue = SlowHandler.QUEUE, concurrency = 8)
public class SlowHandler implements MessageHandler<Integer> {
    public static final String QUEUE = "slow-ordered";
    public static final String ATTEMPTS = "slow-attempts";

    @Override
    public HandlerResult onMessage(Integer millis, HandlerContext context) throws InterruptedException {
        Thread.sleep(millis);
        context.push(ATTEMPTS, context.attempt());
        return HandlerResult.completed();
    }
}
