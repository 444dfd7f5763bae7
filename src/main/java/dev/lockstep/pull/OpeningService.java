package dev.lockstep.pull;

import dev.lockstep.group.ExpiryRepository;
import dev.lockstep.group.GroupRepository;
import dev.lockstep.group.GroupService;
import dev.lockstep.group.GroupTraitsRepository;
import dev.lockstep.group.Registration;
import dev.lockstep.group.SubscriptionMode;
import dev.lockstep.message.MessageHeaders;
import dev.lockstep.platform.Names;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.security.CallRights;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.platform.security.Right;
import dev.lockstep.pull.LifetimeRepository.Owned;
import dev.lockstep.queue.ConfigureRequest;
import dev.lockstep.queue.ConfigureService;
import dev.lockstep.queue.DeclaredQueue;
import dev.lockstep.queue.QueueRepository;
import dev.lockstep.queues.Queues;
import dev.lockstep.retention.QueueDeletionService;
import dev.lockstep.step.Ack;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Creates queues and groups that are missing, and deletes temporary ones. */
@NullMarked
@Stateless
@TransactionAttribute(TransactionAttributeType.REQUIRED)
public class OpeningService {
    private static final int MAX_LIFETIME_SECONDS = 86_400;
    /** What Jakarta Messaging sets on its temporary queues. */
    private static final Set<String> OPTIONS_OF_TEMPORARY_QUEUES =
        Set.of("ordered", "retryLimit", "leaseTime", "retentionEnabled", "completedRetentionSeconds", "keepWithoutReaders");

    @Inject
    private LifetimeRepository lifetimes;

    @Inject
    private QueueRepository queues;

    @Inject
    private ConfigureService configuration;

    @Inject
    private GroupRepository registrations;

    @Inject
    private ExpiryRepository expiry;

    @Inject
    private GroupTraitsRepository traits;

    @Inject
    private GroupService groups;

    @Inject
    private QueueDeletionService deletion;

    /** As {@link Queues#open} says. The caller may consume the queue; if it lacks a further right, the transaction rolls back. */
    public Queues.Opened open(Owned what, List<String> options, int lifetimeSeconds, CallRights rights) {
        if (lifetimeSeconds < 0 || lifetimeSeconds > MAX_LIFETIME_SECONDS) {
            throw new Refusal(ErrorCode.BAD_REQUEST, "lifetimeSeconds must be 0 to " + MAX_LIFETIME_SECONDS);
        }
        ConfigureRequest request = request(what, options);
        boolean isKnown = lifetimeSeconds > 0 && lifetimes.renew(what, lifetimeSeconds);
        boolean created = !isKnown && (create(what, request, rights) || (lifetimeSeconds > 0 && what.isReserved()));
        if (lifetimeSeconds > 0 && created) {
            lifetimes.begin(what, lifetimeSeconds);
        } else if (lifetimeSeconds > 0 && !isKnown && !lifetimes.renew(what, lifetimeSeconds)) {
            throw new Refusal(ErrorCode.CONFLICT, "the " + (what.group().isEmpty() ? "queue" : "group") + " exists and is not temporary");
        }

        if (lifetimeSeconds > 0) {
            requireRightToEnd(what, rights);
        }
        return new Queues.Opened(created, !queues.isWorkQueue(what.tenant(), what.queue()));
    }

    /** What {@link #open} returns without a lifetime, if it would create nothing. */
    public Optional<Queues.Opened> find(Owned what, List<String> options) {
        request(what, options);
        return traits.find(what.tenant(), what.queue(), what.group()).filter(found -> what.group().isEmpty() || found.isRegistered())
            .map(found -> new Queues.Opened(false, !queues.isWorkQueue(what.tenant(), what.queue())));
    }

    private static ConfigureRequest request(Owned what, List<String> options) {
        if (what.group().equals(Ack.QUEUE_MODE) || Names.fault(what.queue() + " " + what.group()) != null) {
            throw new Refusal(ErrorCode.BAD_REQUEST, "that is no name of a queue or a group");
        }
        Names.requireFit(what.queue(), what.group());
        return DeclaredQueue.request(what.queue(), options);
    }

    /** A lifetime deletes a queue with the messages of everybody. So consumers decide it only where the name says that it is temporary. */
    private static void requireRightToEnd(Owned what, CallRights rights) {
        if (what.group().isEmpty() && !what.hasReservedQueue()) {
            rights.require(Right.OPERATE, what.queue());
        }
    }

    private boolean create(Owned what, ConfigureRequest request, CallRights rights) {
        boolean isNew = configuration.createIfMissing(new Caller(what.tenant(), null), request);
        Set<String> openToConsumers = what.hasReservedQueue() ? OPTIONS_OF_TEMPORARY_QUEUES : Set.of();
        if (isNew && !openToConsumers.containsAll(request.options().keySet())) {
            rights.require(Right.OPERATE, what.queue());
        }
        if (what.group().isEmpty()) {
            return isNew;
        }
        return registrations.runAlone(pipeline ->
            registrations.register(pipeline, what.tenant(), List.of(new Registration(what.queue(), what.group(),
            SubscriptionMode.NEW, null, false)))).first().orElseThrow() > 0;
    }

    /** As {@link Queues#join} says. */
    public Optional<Instant> join(Owned what, @Nullable String expiryHeader, @Nullable String description) {
        if (expiryHeader != null && !MessageHeaders.isName(expiryHeader)) {
            throw new Refusal(ErrorCode.BAD_REQUEST, "expiryHeader is no name of a header");
        }
        if (description != null && (description.length() > Queues.MAX_DESCRIPTION || Names.fault(description) != null)) {
            throw new Refusal(ErrorCode.BAD_REQUEST,
                "description has at most " + Queues.MAX_DESCRIPTION + " characters, and no NUL or half of a surrogate pair");
        }
        traits.describe(what.tenant(), what.queue(), what.group(), "".equals(description) ? null : description);
        return expiry.leaveToConsumers(what.tenant(), what.queue(), what.group(), expiryHeader);
    }

    /**
     * Deletes what is temporary, and returns whether it did.
     *
     * @param early whether its lifetime need not have ended
     */
    public boolean close(Owned what, boolean early, CallRights rights) {
        if (early && what.isReserved()) {
            lifetimes.begin(what, 1);
        }
        if (!lifetimes.end(what, early)) {
            return false;
        }
        requireRightToEnd(what, rights);
        if (what.group().isEmpty()) {
            deletion.delete(what.tenant(), what.queue());
        } else {
            groups.delete(new Caller(what.tenant(), null), what.group(), what.queue(), true);
        }

        return true;
    }
}
