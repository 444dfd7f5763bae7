package dev.lockstep.worker;

import dev.lockstep.step.Typos;
import dev.lockstep.worker.spi.DeployedHandler;
import dev.lockstep.worker.spi.ListAdapter;
import dev.lockstep.worker.spi.QueueHandler;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Finds the declarations of a handler that are valid, but do not do what its author expects. */
@NullMarked
final class HandlerWarnings {
    private HandlerWarnings() {
    }

    static List<String> of(DeployedHandler handler) {
        List<String> warnings = new ArrayList<>();
        String name = handler.type().getName();
        if (handler.options().messagesPerTransaction() > 1 && !(handler.handler() instanceof ListAdapter)) {
            warnings.add("messagesPerTransaction has no effect on " + name + ", which takes one message in each transaction. The option"
                + " needs a @QueueHandler that implements ListHandler<T>:"
                + " HandlerResult onMessages(List<T> messages, HandlerContext context)");
        }
        return warnings;
    }

    /** A message-driven bean has no {@link QueueHandler}. The adapter checks its names as Jakarta Messaging spells them. */
    static void checkNames(DeployedHandler handler) {
        if (handler.type().isAnnotationPresent(QueueHandler.class)) {
            Typos.checkName("queue", handler.options().queue());
            Typos.checkName("group", handler.options().group());
        }
        if (handler.schedule() != null) {
            Typos.checkName("schedule", handler.schedule().name());
            Typos.checkName("partition", handler.schedule().partition());
        }
    }
}
