package dev.lockstep.pop;

import dev.lockstep.claim.ClaimDecision;
import dev.lockstep.claim.PopRequest;
import dev.lockstep.claim.PopTarget;
import dev.lockstep.filter.WhereParser;
import dev.lockstep.group.GroupTraitsRepository;
import dev.lockstep.group.GroupTraitsRepository.Traits;
import dev.lockstep.group.MatchCountJob;
import dev.lockstep.group.OldMessagesRepository;
import dev.lockstep.group.Registration;
import dev.lockstep.message.PartitionName;
import dev.lockstep.platform.Names;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.ready.ReadinessIndexes;
import dev.lockstep.step.Ack;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Compares what a pop says of its group with the group's registration. Must not be called inside a transaction. */
@NullMarked
@ApplicationScoped
public class PopGroups {
    @Inject
    private GroupTraitsRepository traits;
    @Inject
    private FirstPositionRepository positions;
    @Inject
    private OldMessagesRepository oldMessages;
    @Inject
    private ReadinessIndexes indexes;
    @Inject
    private MatchCountJob counts;
    @Inject
    private Transactions transactions;

    /**
     * Registers the group of a pop with {@code where} if it is new.
     *
     * @throws Refusal queue_not_found; bad_where; where_mismatch if the group has another filter or none
     */
    void requireFilter(Caller caller, PopTarget target, PopRequest request) {
        if (request.where() == null) {
            return;
        }
        if (target.isDiscovery()) {
            throw new Refusal(ErrorCode.BAD_REQUEST, "where needs a queue: use /api/v1/pop/queue/{queue}");
        }
        if (request.whereFault() != null && transactions.prepare(() -> traits.find(caller.tenant(), target.queue(), request.group()))
                .filter(group -> request.accepts(group.filter())).isEmpty()) {
            throw new Refusal(ErrorCode.BAD_WHERE, request.whereFault());
        }
        Registration registration = new Registration(target.queue(), request.group(), request.subscription().mode(),
            request.subscription().from(), request.conflation(), request.where());
        String filter = transactions.prepare(() -> traits.register(caller.tenant(), registration)).orElseThrow(() ->
            new Refusal(ErrorCode.QUEUE_NOT_FOUND, "a pop with where does not create its queue: configure the queue first")).filter();
        if (!request.accepts(filter)) {
            throw new Refusal(ErrorCode.WHERE_MISMATCH, filter == null
                ? "the group reads this queue without a filter: use another group, or delete this one first"
                : "the group has the filter " + WhereParser.ofStored(filter).text()
                    + "; POST /api/v1/consumer-groups/{group}/subscription changes it");
        }
        counts.wake();
    }

    /**
     * For consumers whose code has no filter. A filter that was removed there would otherwise go on skipping messages.
     *
     * @throws Refusal where_mismatch if the group has a filter that is not blank
     */
    public void requireNoFilter(Caller caller, String queue, String group) {
        transactions.prepare(() -> traits.find(caller.tenant(), queue, group)).map(Traits::filter)
            .filter(filter -> !filter.equals(WhereParser.parse("[]").stored())).ifPresent(filter -> {
                throw new Refusal(ErrorCode.WHERE_MISMATCH, "the group has the filter " + WhereParser.ofStored(filter).text()
                    + ", and the consumer has none. Repeat that filter in the code, or send a blank where to"
                    + " POST /api/v1/consumer-groups/{group}/subscription, as {\"queue\":\"…\",\"where\":\"\"}");
            });
    }

    /** How many messages that others have read a group gets if it begins at the first one. 0 if it is registered. */
    public long oldMessages(Caller caller, String queue, String group) {
        return transactions.prepare(() -> traits.find(caller.tenant(), queue, group).filter(found -> !found.isRegistered())
            .map(isNew -> oldMessages.count(caller.tenant(), queue, group)).orElse(0L));
    }

    /**
     * Stores the position of a group that pops one partition and names no mode. It would otherwise miss what is pushed between its pops.
     *
     * @param since when the pop has looked at the partition; null if it has not yet
     */
    void keepPosition(Caller caller, PopTarget target, PopRequest request, @Nullable Instant since) {
        if (request.subscription().mode().isNewByDefault() && !request.group().equals(Ack.QUEUE_MODE)) {
            Names.requireFit(target.queue(), target.partition());
            transactions.prepare(() -> {
                positions.keep(caller.tenant(), new PartitionName(target.queue(), target.partition()), request.group(), since);
                return true;
            });
        }
    }

    /** The marks of a response. If the pop has looked at no partition, it asks the database, unless the group is known to have none. */
    PopMarks marks(Caller caller, PopTarget target, ClaimDecision decision) {
        PopRequest request = decision.request();
        boolean isKnown = !decision.candidates().isEmpty() || target.isDiscovery() || request.group().equals(Ack.QUEUE_MODE)
            || !target.isPinned() && !request.conflation() && request.where() == null
                && indexes.of(caller.tenant(), target, request.group()).isOfPlainGroup();
        Optional<Traits> registered = isKnown ? Optional.empty()
            : transactions.call(() -> traits.find(caller.tenant(), target.queue(), request.group())).filter(Traits::isRegistered);
        return registered.map(group -> PopMarks.of(request, group.conflation(), group.filter() != null))
            .orElseGet(() -> PopMarks.of(decision));
    }
}
