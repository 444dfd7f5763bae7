package dev.lockstep.append;

import dev.lockstep.message.BufferedMessageRepository;
import dev.lockstep.message.BufferedMessageRepository.Buffered;
import dev.lockstep.message.NewMessage;
import dev.lockstep.message.PartitionName;
import dev.lockstep.message.PushState;
import dev.lockstep.platform.database.ConcurrentChangeException;
import dev.lockstep.platform.database.PayloadRows;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.json.ReadMemory;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * Stores messages that were buffered during push maintenance, once it is over (contract section K.8): in their order, and with the same
 * check for duplicates as a push.
 */
@Stateless
@TransactionAttribute(TransactionAttributeType.REQUIRED)
public class BufferedMessageService {
    /** A partition that is locked for long must not delay the messages of others. */
    private static final Duration LOCK_WAIT = Duration.ofMillis(500);
    @Inject
    private Appends appends;
    @Inject
    private BufferedMessageRepository buffered;

    /** Stores the first messages of some partitions. False if none is left, during push maintenance, or while another node stores some. */
    public boolean storeNext(UUID tenant, List<PartitionName> partitions, ReadMemory memory) {
        Pipeline pipeline = new Pipeline();
        pipeline.endIfFrozen();
        Rows<Boolean> token = buffered.takeToken(pipeline);
        PayloadRows<Buffered> next = buffered.next(pipeline, tenant, partitions, memory);
        buffered.run(pipeline);
        boolean mayStore = token.first().map(isMaintenance -> !isMaintenance).orElse(false);
        List<Buffered> batch = mayStore ? next.read(buffered) : List.of();
        if (batch.isEmpty()) {
            return false;
        }
        List<NewMessage> pushed = batch.stream().map(Buffered::message).toList();
        Pipeline loading = new Pipeline();
        loading.waitAtMost(LOCK_WAIT);
        Supplier<PushState> state = appends.lock(loading, Origin.BUFFER, tenant, pushed, Appends.Locking.WAIT);
        Rows<Integer> stillThere = buffered.stillThere(loading, batch);
        buffered.run(loading);
        if (stillThere.first().orElse(0) < batch.size()) {
            throw new ConcurrentChangeException("a queue was deleted while its buffered messages were being stored");
        }
        Pipeline writing = new Pipeline();
        appends.writeEach(writing, Origin.BUFFER, tenant, pushed, state.get());
        buffered.delete(writing, batch);
        buffered.run(writing);
        return true;
    }

    /** The number of buffered messages. */
    public long count() {
        return buffered.count();
    }
}
