package programs;

import dev.lockstep.worker.spi.HandlerContext;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.MessageHandler;
import dev.lockstep.worker.spi.QueueHandler;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;

@ApplicationScoped
@QueueHandler(queue = "released-handler")
public class ForwardingHandler implements MessageHandler<Integer> {
    @Override
    public HandlerResult onMessage(Integer number, HandlerContext context) {
        String result = context.message().headers().get("result");
        context.push(result, number);
        return Numbers.fails(result, number) ? HandlerResult.retry(Duration.ZERO) : HandlerResult.completed();
    }
}
