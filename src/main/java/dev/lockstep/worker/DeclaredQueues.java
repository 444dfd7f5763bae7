package dev.lockstep.worker;

import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.queue.ConfigureRequest;
import dev.lockstep.queue.ConfigureService;
import dev.lockstep.queue.DeclaredQueue;
import dev.lockstep.queue.Queue;
import dev.lockstep.step.Typos;
import dev.lockstep.worker.spi.QueueDefinition;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/** Creates and configures the queues that a deployment declares: all of them or none. */
@NullMarked
@ApplicationScoped
public class DeclaredQueues {
    @Inject
    private ConfigureService queues;
    @Inject
    private Transactions transactions;

    void declare(List<QueueDefinition> definitions) {
        Map<String, List<String>> options = new TreeMap<>();
        definitions.forEach(queue -> options.computeIfAbsent(queue.name(), name -> new ArrayList<>()).addAll(List.of(queue.options())));
        if (!options.isEmpty()) {
            transactions.call(() -> options.entrySet().stream().map(queue -> configure(queue.getKey(), queue.getValue())).toList());
        }
    }

    private Queue configure(String name, List<String> options) {
        Typos.checkName("queue", name);
        try {
            ConfigureRequest request = DeclaredQueue.request(name, options);
            return DeclaredQueue.requireAsDeclared(request, queues.configure(Caller.ANONYMOUS, request));
        } catch (Refusal e) {
            throw new Refusal(e.code(), "the @QueueDefinition of " + name + " is refused: " + e.getMessage());
        }
    }
}
