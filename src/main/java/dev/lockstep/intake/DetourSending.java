package dev.lockstep.intake;

import dev.lockstep.append.Detours;
import dev.lockstep.message.FastAppendRepository;
import dev.lockstep.message.NewMessage;
import dev.lockstep.platform.cell.Cell;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.Planner;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.platform.upgrade.OlderNodes;
import dev.lockstep.queue.QueueVersionRepository;
import dev.lockstep.queue.QueueVersionRepository.Version;
import dev.lockstep.step.Push;
import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Decides for each transaction which of its messages take the detour through the intake, and makes its commit wait for their append. */
@NullMarked
@ApplicationScoped
public class DetourSending implements Detours {
    @Inject
    private Crowds crowds;
    @Inject
    private DetourMover mover;
    @Inject
    private DetourConnections connections;
    @Inject
    private QueueVersionRepository queues;
    @Inject
    private OlderNodes olderNodes;
    @Inject
    private Planner planner;
    @Resource(lookup = "java:comp/TransactionSynchronizationRegistry")
    private TransactionSynchronizationRegistry transaction;

    @Override
    public List<NewMessage> choose(Pipeline pipeline, UUID tenant, List<NewMessage> candidates) {
        return candidates.stream().filter(message -> message.partition().equals(Push.DEFAULT_PARTITION) && !message.isDelayed()
            && tenant.equals(Caller.DEFAULT_TENANT) && current().wayTo(pipeline, message.queue()).isPresent()).toList();
    }

    @Override
    public Supplier<List<NewMessage>> send(Pipeline pipeline, List<NewMessage> chosen) {
        Sender sender = current();
        Map<String, Supplier<List<IntakeRow>>> stored = new HashMap<>();
        chosen.stream().collect(Collectors.groupingBy(NewMessage::queue)).forEach((queue, messages) ->
            stored.put(queue, IntakeRepository.addDetours(pipeline, sender.wayTo(pipeline, queue).orElseThrow(), messages)));
        return () -> {
            stored.forEach((queue, rows) -> sender.note(queue, rows.get()));
            return chosen.stream().filter(message -> Objects.requireNonNull(sender.ways.get(message.queue())).isPresent()).toList();
        };
    }

    @Override
    public Optional<CompletableFuture<?>> leaveTheWait() {
        if (transaction.getResource(this) instanceof Sender sender && !sender.rows.isEmpty()) {
            sender.waits = false;
            return Optional.of(sender.appended);
        }
        return Optional.empty();
    }

    private Sender current() {
        if (transaction.getResource(this) instanceof Sender known) {
            return known;
        }
        Sender sender = new Sender();
        transaction.registerInterposedSynchronization(sender);
        transaction.putResource(this, sender);
        return sender;
    }

    /** A transaction that sends to queues, by detours or not. */
    private final class Sender implements Synchronization {
        /** For each queue the version that allows a detour; empty to append at once. */
        private final Map<String, Optional<Version>> ways = new HashMap<>();
        private final List<IntakeRow> rows = new ArrayList<>();
        private final Runnable arrive = Cell.bind(this::arrive);
        private final Runnable leave = Cell.bind(this::leave);
        private final CompletableFuture<Boolean> appended = new CompletableFuture<>();
        private boolean waits = true;
        private boolean mayWait;

        Optional<Version> wayTo(Pipeline pipeline, String queue) {
            return ways.computeIfAbsent(queue, any -> crowds.join(queue) || mover.isBusy(queue) ? detour(pipeline, queue)
                : Optional.empty());
        }

        private Optional<Version> detour(Pipeline pipeline, String queue) {
            if (!planner.prefersFunctions() || olderNodes.mayBeRunning()) {
                return Optional.empty();
            }
            queues.renew(pipeline, Caller.DEFAULT_TENANT, queue);
            Optional<Version> version = queues.lastSeen(Caller.DEFAULT_TENANT, queue)
                .filter(seen -> !seen.isOrdered() && FastAppendRepository.knows(seen.setOptions()));
            mayWait = mayWait || (version.isPresent() && connections.reserve());
            return mayWait ? version : Optional.empty();
        }

        void note(String queue, List<IntakeRow> stored) {
            rows.addAll(stored);
            if (stored.isEmpty()) {
                ways.put(queue, Optional.empty());
            }
        }

        @Override
        public void beforeCompletion() {
            // the rows are written already
        }

        @Override
        public void afterCompletion(int status) {
            try {
                if (status == Status.STATUS_COMMITTED && !rows.isEmpty()) {
                    arrive.run();
                }
            } finally {
                leave.run();
            }
        }

        /** An interrupt does not end the wait. */
        private void arrive() {
            mover.append(rows, waits, appended);
            if (waits) {
                appended.join();
            }
        }

        private void leave() {
            ways.keySet().forEach(crowds::leave);
            if (mayWait) {
                connections.free();
            }
        }
    }
}
