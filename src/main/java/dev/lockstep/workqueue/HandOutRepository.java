package dev.lockstep.workqueue;

import dev.lockstep.cursor.CursorKey;
import dev.lockstep.cursor.CursorWriteRepository;
import dev.lockstep.cursor.CursorWrites.HandedOut;
import dev.lockstep.cursor.LeaseId;
import dev.lockstep.cursor.OpenMessageWriteRepository;
import dev.lockstep.cursor.OpenMessageWriteRepository.Closed;
import dev.lockstep.cursor.OpenMessageWriteRepository.Opened;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.workqueue.Item.Source;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Writes what a locked, shared cursor hands out. */
@NullMarked
@ApplicationScoped
public class HandOutRepository extends PipelineRepository {
    private static final String COUNT_PRIORITIES =
        "select count(priority) as messages from lockstep.message where partition_id = ? and message_offset > ? and message_offset <= ?";

    /** The messages of one pop. Without a lease they are settled at once. */
    record Share(List<Item> items, @Nullable LeaseId lease, long leaseSeconds) {
    }

    /** Adds the statements that write a decision. Their row says when an open message may be due next. */
    Rows<Optional<Instant>> write(Pipeline pipeline, CursorKey cursor, SharedCursorRepository.Locked locked, HandOutDecision decision,
                                  List<Share> shares) {
        Instant now = locked.state().now();
        List<Item> closed = new ArrayList<>(decision.dropped());
        List<Opened> opened = new ArrayList<>();
        decision.ranked().forEach(item -> opened.add(new Opened(item.offset(), item.priority(), null, item.dueAt(), 0, false, null)));
        for (Share share : shares) {
            LeaseId lease = share.lease();
            if (lease == null) {
                closed.addAll(share.items());
            } else {
                share.items().forEach(item -> opened.add(new Opened(item.offset(), item.priority(), lease.token(),
                    now.plusSeconds(share.leaseSeconds()), item.attempts() + 1, share.items().size() == 1, item.expiries())));
            }
        }
        OpenMessageWriteRepository.close(pipeline,
            closed.stream().filter(item -> item.source() == Source.OPEN).map(item -> new Closed(cursor, item.offset(), null)).toList());
        OpenMessageWriteRepository.open(pipeline, cursor, opened,
            shares.stream().flatMap(share -> share.items().stream()).anyMatch(item -> item.source() == Source.OPEN));
        Rows<Optional<Instant>> moved = CursorWriteRepository.handOut(pipeline, cursor, new HandedOut(decision.committed(),
            locked.state().scanned(), locked.hasGaps() ? countAhead(cursor, locked.state(), decision.committed()) : decision.ahead(),
            opened.stream().map(Opened::dueAt).min(Comparator.naturalOrder()).orElse(null), decision.passed(), decision.sinceRetry()));
        return locked.hasDue() ? CursorWriteRepository.raiseNextDue(pipeline, cursor, opened.isEmpty() ? null : now.plusSeconds(1)) : moved;
    }

    /** Over gaps, offsets do not tell how many messages with a priority the cursor passes. */
    private long countAhead(CursorKey cursor, HandOutDecision.State read, long committed) {
        Rows<Long> passed = select(COUNT_PRIORITIES, row -> row.getLong("messages"), cursor.partitionId(), read.committed(), committed);
        long opened = read.items().stream().filter(item -> item.source() == Source.RANKED).count();
        return Math.max(0, read.ahead() + opened - passed.list().get(0));
    }
}
