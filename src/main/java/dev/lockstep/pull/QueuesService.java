package dev.lockstep.pull;

import dev.lockstep.claim.PoppedMessage;
import dev.lockstep.group.GroupService;
import dev.lockstep.group.GroupTraitsRepository;
import dev.lockstep.internal.PoppedAcks;
import dev.lockstep.message.MessageHeaders;
import dev.lockstep.platform.Names;
import dev.lockstep.platform.cell.Cell;
import dev.lockstep.platform.contention.LockWaits;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.json.CallMemory;
import dev.lockstep.platform.security.CallRights;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.pull.LifetimeRepository.Owned;
import dev.lockstep.queues.Head;
import dev.lockstep.queues.Peek;
import dev.lockstep.queues.Queues;
import dev.lockstep.step.Ack;
import dev.lockstep.step.Lockstep;
import dev.lockstep.step.Step;
import dev.lockstep.step.StepResult;
import dev.lockstep.transaction.StepFailures;
import jakarta.ejb.ConcurrencyManagement;
import jakarta.ejb.ConcurrencyManagementType;
import jakarta.ejb.EJB;
import jakarta.ejb.Local;
import jakarta.ejb.Singleton;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** {@link Queues} for Java code in the same server. A singleton, because waiting pops would use up a pool of instances. */
@NullMarked
@Singleton(name = "Queues")
@Local(Queues.class)
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class QueuesService implements Queues {
    @Inject
    private LockWaits lockWaits;

    @Inject
    private OpeningService opening;

    @Inject
    private GroupService groups;

    @Inject
    private GroupTraitsRepository traits;

    @Inject
    private Pulls pulls;

    @Inject
    private Transactions transactions;

    @EJB
    private Lockstep steps;

    @Override
    public Opened open(String queue, String group, List<String> options, int lifetimeSeconds) {
        return call(queue, group, () -> transactions.retry(() -> opening.open(new Owned(Caller.DEFAULT_TENANT, queue, group), options,
            lifetimeSeconds, CallRights.UNRESTRICTED)));
    }

    @Override
    public void close(String queue, String group) {
        call(queue, group, () -> transactions.callLong(() -> opening.close(new Owned(Caller.DEFAULT_TENANT, queue, group), true,
            CallRights.UNRESTRICTED)));
    }

    @Override
    public void deleteGroup(String queue, String group) {
        call(queue, group, () -> transactions.callLong(() -> groups.delete(Caller.ANONYMOUS, group.isEmpty() ? Ack.QUEUE_MODE : group,
            queue, true)));
    }

    @Override
    public boolean exists(String queue) {
        return call(queue, "", () -> transactions.call(() -> traits.find(Caller.DEFAULT_TENANT, queue, "")).isPresent());
    }

    @Override
    public Optional<Leased> pop(String queue, String group, int leaseSeconds, Duration wait) {
        return call(queue, group, () -> pulls.pop(Caller.ANONYMOUS, queue, group, leaseSeconds, wait).map(QueuesService::leased));
    }

    @Override
    public List<Leased> popMany(String queue, String group, int leaseSeconds, int most) {
        return call(queue, group, () -> leased(pulls.pop(Caller.ANONYMOUS, queue, group, most, leaseSeconds)));
    }

    @Override
    public List<Leased> receive(String queue, String group, int most, Duration wait) {
        return call(queue, group, () -> leased(pulls.receive(Caller.ANONYMOUS, queue, group, most, wait)));
    }

    @Override
    public void release(List<Leased> messages) {
        messages.stream().findFirst().ifPresent(first -> call(first.head().queue(), first.ack().consumerGroup(), () -> {
            pulls.release(Caller.ANONYMOUS, first.ack().consumerGroup(), first.ack().leaseId(), null,
                messages.stream().map(one -> one.head().offset()).toList());
            return true;
        }));
    }

    /** An inherited method would not have the transaction attribute of this class, and would join the caller's transaction. */
    @Override
    public Optional<Instant> join(String queue, String group, @Nullable String expiryHeader) {
        return join(queue, group, expiryHeader, null);
    }

    @Override
    public Optional<Instant> join(String queue, String group, @Nullable String expiryHeader, @Nullable String description) {
        return call(queue, group, () -> transactions.retry(() -> opening.join(new Owned(Caller.DEFAULT_TENANT, queue, group),
            expiryHeader, description)));
    }

    @Override
    public List<Peek.Found> peek(Peek page) {
        return call(page.queue(), page.partition(), () -> pulls.peek(Caller.ANONYMOUS, page));
    }

    @Override
    public Optional<Leased> take(String queue, String partition, List<Long> offsets, int leaseSeconds) {
        return call(queue, partition, () -> pulls.take(Caller.ANONYMOUS, queue, partition, offsets, leaseSeconds))
            .map(lease -> leased(lease.messages().getFirst().message()));
    }

    @Override
    public boolean extend(String leaseId, int seconds) {
        return call(() -> pulls.extend(Caller.ANONYMOUS, leaseId, seconds));
    }

    @Override
    public StepResult commit(Step step) {
        return steps.apply(step);
    }

    private static List<Leased> leased(List<PoppedMessage> messages) {
        return PoppedAcks.pair(messages, QueuesService::ack, (message, ack) -> ack.offset(message.offset()), QueuesService::leased);
    }

    private static Leased leased(PoppedMessage message) {
        return leased(message, ack(message));
    }

    private static Leased leased(PoppedMessage message, Ack ack) {
        Head head = new Head(message.id(), message.queue(), message.partition(), message.offset(), message.createdAt(),
            MessageHeaders.ofText(message.headers()));
        return new Leased(head, message.data(), message.deliveryAttempt(), ack);
    }

    private static Ack ack(PoppedMessage message) {
        return Ack.of(message.transactionId(), Long.parseLong(message.partitionId()), message.consumerGroup(), message.leaseId());
    }

    private <T> T call(String queue, String partitionOrGroup, Supplier<T> work) {
        return call(() -> {
            if (queue.isEmpty() || Names.fault(queue + " " + partitionOrGroup) != null) {
                throw new Refusal(ErrorCode.BAD_REQUEST, "a name is empty, or holds a NUL or half of a surrogate pair");
            }
            Names.requireFit(queue, partitionOrGroup);
            return work.get();
        });
    }

    private <T> T call(Supplier<T> work) {
        try {
            return lockWaits.inCallersThread(() -> Cell.first().call(work));
        } catch (RuntimeException e) {
            throw StepFailures.failure(e);
        } finally {
            CallMemory.release();
        }
    }
}
