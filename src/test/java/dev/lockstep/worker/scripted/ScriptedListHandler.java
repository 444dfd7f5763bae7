package dev.lockstep.worker.scripted;

import dev.lockstep.worker.spi.HandlerContext;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.ListHandler;
import dev.lockstep.worker.spi.Message;
import dev.lockstep.worker.spi.QueueHandler;
import dev.lockstep.worker.spi.Retry;
import dev.lockstep.worker.spi.Subscribe;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Runs scripts, in lists. A list ends at the first script that does not complete or archive. */
@ApplicationScoped
@QueueHandler(queue = "quiet-lists", group = "workers", subscription = Subscribe.ALL, messagesPerTransaction = 4,
    retry = @Retry(delayMillis = 40, multiplier = 1))
public class ScriptedListHandler implements ListHandler<Message> {
    @Inject
    private Script script;

    @Override
    public HandlerResult onMessages(List<Message> messages, HandlerContext context) throws Exception {
        Set<HandlerResult> results = new HashSet<>();
        for (Message message : messages) {
            HandlerResult result = script.run(message, context);
            if (!HandlerResult.completed().equals(result) && !HandlerResult.archived().equals(result)) {
                return result;
            }
            results.add(result);
        }
        // a list has one result for all its messages
        return results.size() == 1 ? results.iterator().next() : HandlerResult.abandon("some are archived, and some are not");
    }
}
