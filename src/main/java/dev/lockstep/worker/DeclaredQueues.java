package dev.lockstep.worker;

import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.error.LogText;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.queue.ConfigureRequest;
import dev.lockstep.queue.ConfigureService;
import dev.lockstep.queue.DeclaredQueue;
import dev.lockstep.queue.EncryptionBegins;
import dev.lockstep.queue.Queue;
import dev.lockstep.schedule.ScheduleDefinition;
import dev.lockstep.schedule.SchedulePayloads;
import dev.lockstep.step.Typos;
import dev.lockstep.worker.spi.HandlerDeployment;
import dev.lockstep.worker.spi.QueueDefinition;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** Creates and configures the queues that deployments declare, at their start and again after a queue was deleted. */
@NullMarked
@ApplicationScoped
public class DeclaredQueues {
    private static final System.Logger LOG = System.getLogger(DeclaredQueues.class.getName());

    @Inject
    private ConfigureService queues;
    @Inject
    private SchedulePayloads payloads;
    @Inject
    private Transactions transactions;
    private final Map<HandlerDeployment, List<Declared>> deployed = new ConcurrentHashMap<>();

    /** What one deployment says of one queue. */
    static final class Declared {
        private final ConfigureRequest request;
        /** The queue that has got the options, or has refused them. Guarded by this object. */
        private UUID queueId;

        private Declared(ConfigureRequest request, UUID queueId) {
            this.request = request;
            this.queueId = queueId;
        }
    }

    /** Configures all of the queues or none. */
    List<Declared> declare(String deployment, List<QueueDefinition> definitions, List<ScheduleDefinition> schedules) {
        Map<String, List<String>> options = new TreeMap<>();
        definitions.forEach(queue -> options.computeIfAbsent(queue.name(), name -> new ArrayList<>()).addAll(List.of(queue.options())));
        Consumer<EncryptionBegins> check = change -> payloads.requireNoneAfter(change, deployment, schedules);
        return options.isEmpty() ? List.of() : transactions.call(() ->
            options.entrySet().stream().map(queue -> configure(queue.getKey(), queue.getValue(), check)).toList());
    }

    private Declared configure(String name, List<String> options, Consumer<EncryptionBegins> check) {
        Typos.checkName("queue", name);
        try {
            ConfigureRequest request = DeclaredQueue.request(name, options);
            Queue queue = DeclaredQueue.requireAsDeclared(request, queues.declare(Caller.ANONYMOUS, request, check));
            return new Declared(request, queue.publicId());
        } catch (Refusal e) {
            throw new Refusal(e.code(), "the @QueueDefinition of " + name + " is refused: " + e.getMessage());
        }
    }

    /** Keeps the declarations until {@link #forget}. */
    void keep(HandlerDeployment deployment, List<Declared> declarations) {
        deployed.put(deployment, declarations);
    }

    void forget(HandlerDeployment deployment) {
        deployed.remove(deployment);
    }

    /** Declares a queue again if it is another one than was declared. Throws if the database fails, so that the caller tries again. */
    void follow(String queue, UUID queueId) {
        deployed.values().stream().flatMap(List::stream).filter(one -> one.request.queue().equals(queue))
            .forEach(one -> renew(one, queueId));
    }

    private void renew(Declared declared, UUID queueId) {
        synchronized (declared) {
            if (declared.queueId.equals(queueId)) {
                return;
            }
            String news = "The queue " + declared.request.queue() + " was deleted and created again";
            try {
                declared.queueId = transactions.retry(() -> queues.redeclare(Caller.ANONYMOUS, declared.request)).publicId();
                LOG.log(System.Logger.Level.INFO, LogText.of(news + ", and has got the options of its @QueueDefinition"));
            } catch (Refusal e) {
                if (e.code().status() >= 500) {
                    throw e;
                }
                declared.queueId = queueId;
                LOG.log(System.Logger.Level.WARNING, LogText.of(news + ", and its @QueueDefinition is refused: " + e.getMessage()));
            }
        }
    }
}
