package dev.lockstep.backlog;

import dev.lockstep.append.FullQueues;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.queue.BacklogBound;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.NullMarked;

/** Counts for {@code maxBacklog}: all partitions of a small queue, and the unfinished ones of a large queue. */
@NullMarked
@ApplicationScoped
public class SlowestReaders implements FullQueues.Readers {
    @Inject
    private SlowestReaderRepository repository;
    @Inject
    private UnfinishedPartitions unfinished;
    @Inject
    private Transactions transactions;

    @Override
    public OptionalLong countIfSmall(BacklogBound bound) {
        return repository.partitionsIfSmall(bound.queueId()).stream().mapToLong(ids -> repository.largestBacklog(bound, ids)).findAny();
    }

    @Override
    public long countLarge(BacklogBound bound) {
        Optional<List<Long>> known = unfinished.ofAllGroups(bound.queueId());
        return transactions.call(() -> known.map(ids -> repository.largestBacklog(bound, ids))
            .orElseGet(() -> repository.largestBacklog(bound)));
    }
}
