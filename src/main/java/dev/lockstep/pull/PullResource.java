package dev.lockstep.pull;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonRawValue;
import dev.lockstep.claim.Delivery;
import dev.lockstep.claim.PoppedMessage;
import dev.lockstep.cursor.LeaseId;
import dev.lockstep.cursor.LeaseRepository;
import dev.lockstep.hold.HeldMessage.LeasedBatch;
import dev.lockstep.message.MessageHeaders;
import dev.lockstep.message.PartitionRights;
import dev.lockstep.platform.connection.ClientConnection;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.input.Destructive;
import dev.lockstep.platform.json.Descriptive;
import dev.lockstep.platform.json.JsonBody;
import dev.lockstep.platform.json.RequestReader;
import dev.lockstep.platform.json.UnsetFilters;
import dev.lockstep.platform.json.WireTime;
import dev.lockstep.platform.security.AccessLevel;
import dev.lockstep.platform.security.CallRights;
import dev.lockstep.platform.security.CurrentCaller;
import dev.lockstep.platform.security.CurrentRequest;
import dev.lockstep.platform.security.QueueFrom;
import dev.lockstep.platform.security.QueueFrom.Source;
import dev.lockstep.platform.security.RequiredLevel;
import dev.lockstep.platform.security.Right;
import dev.lockstep.pop.PopGroups;
import dev.lockstep.pop.Pops;
import dev.lockstep.pop.UndeliverablePops;
import dev.lockstep.pull.LifetimeRepository.Owned;
import dev.lockstep.queues.Head;
import dev.lockstep.queues.Peek;
import dev.lockstep.queues.Queues;
import dev.lockstep.step.Push;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.validation.constraints.NotEmpty;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** {@link Queues} over HTTP, as far as no other route does the same. */
@NullMarked
@Path("api/v1/pull")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@RequiredLevel(AccessLevel.READ_WRITE)
@UndeliverablePops.Released
public class PullResource {
    private static final String NO_QUEUE = "queue is required";

    @Inject
    private OpeningService opening;

    @Inject
    private Pulls pulls;

    @Inject
    private Pops pops;

    @Inject
    private PopGroups groups;

    @Inject
    private RequestReader requests;

    @Inject
    private CurrentCaller caller;

    @Inject
    private Transactions transactions;
    @Inject
    private PartitionRights partitionRights;
    @Inject
    private LeaseRepository leases;

    public record OpenBody(@NotEmpty(message = NO_QUEUE) String queue, @Nullable String consumerGroup, @Nullable List<String> options,
            int lifetimeSeconds) {
    }

    public record CloseBody(@NotEmpty(message = NO_QUEUE) String queue, @Nullable String consumerGroup) {
    }

    public record PeekBody(@NotEmpty(message = NO_QUEUE) String queue, @Nullable String partition, @Nullable Long after,
            boolean deliverable) {
    }

    public record TakeBody(@NotEmpty(message = NO_QUEUE) String queue, @Nullable String partition,
            @NotNull(message = "offsets must be a list of numbers") List<Long> offsets, long leaseSeconds) {
    }

    public record JoinBody(@NotEmpty(message = NO_QUEUE) String queue,
            @NotEmpty(message = "consumerGroup is required") String consumerGroup, @Nullable String expiryHeader,
            @Descriptive @Nullable String description) {
    }

    public record CheckBody(@NotEmpty(message = NO_QUEUE) String queue,
            @NotEmpty(message = "consumerGroup is required") String consumerGroup, boolean unfiltered, boolean fromStart) {
    }

    public record Checked(long oldMessages) {
    }

    public record ReleaseBody(@Nullable String consumerGroup, @NotNull(message = "leaseId is required") String leaseId,
            @NotNull(message = "offsets must be a list of numbers") List<Long> offsets, @Nullable String partitionId) {
    }

    public record ShortenBody(@Nullable String consumerGroup, @NotNull(message = "leaseId is required") String leaseId,
            @NotNull(message = "partitionId is required") String partitionId,
            @NotNull(message = "lastOffset is required") Long lastOffset) {
    }

    public record Joined(String startAt) {
    }

    public record Closed(boolean deleted) {
    }

    public record PeekedMessage(UUID id, String partition, long offset, String createdAt, int priority, boolean expired,
            @JsonRawValue @Nullable String headers, @JsonRawValue @Nullable String data) {
    }

    public record Peeked(List<PeekedMessage> messages) {
    }

    public record Taken(List<PoppedMessage> messages, @JsonIgnore Runnable release) implements UndeliverablePops.WithMessages {
        @Override
        public IntStream popSizes() {
            return IntStream.of(messages.size());
        }
    }

    @POST
    @Path("open")
    @QueueFrom(Source.CODE)
    public Queues.Opened open(byte[] body) {
        OpenBody request = requests.readKnown(body, OpenBody.class);
        List<String> options = Stream.ofNullable(request.options()).flatMap(List::stream).map(String::valueOf).toList();
        CallRights rights = caller.rights();
        if (!rights.has(Right.CONSUME, request.queue())) {
            rights.require(Right.OPTIONS, request.queue());
            Optional<Queues.Opened> asItIs = request.lifetimeSeconds() != 0 ? Optional.empty()
                : transactions.retry(() -> opening.find(owned(request.queue(), request.consumerGroup()), options));
            if (asItIs.isPresent()) {
                return asItIs.get();
            }
        }
        rights.require(Right.CONSUME, request.queue());
        return transactions.retry(() -> opening.open(owned(request.queue(), request.consumerGroup()), options, request.lifetimeSeconds(),
            rights));
    }

    @POST
    @Path("close")
    @Destructive
    @QueueFrom(Source.CODE)
    public Closed close(byte[] body) {
        CloseBody request = requests.readKnown(body, CloseBody.class);
        UnsetFilters.refuseNull(JsonBody.parse(body, 1, ErrorCode.BAD_REQUEST), "consumerGroup");
        caller.rights().require(Right.CONSUME, request.queue());
        return new Closed(
            transactions.callLong(() -> opening.close(owned(request.queue(), request.consumerGroup()), true, caller.rights())));
    }

    @POST
    @Path("join")
    @QueueFrom(Source.CODE)
    public Joined join(byte[] body) {
        JoinBody request = requests.readKnown(body, JoinBody.class);
        caller.rights().require(Right.CONSUME, request.queue());
        return transactions.retry(() -> opening.join(owned(request.queue(), request.consumerGroup()), request.expiryHeader(),
            request.description())).map(start -> new Joined(WireTime.micros(start)))
            .orElseThrow(() -> new Refusal(ErrorCode.NOT_FOUND, "the queue has no such group; open it first"));
    }

    @POST
    @Path("check")
    @QueueFrom(Source.CODE)
    public Checked check(byte[] body) {
        CheckBody request = requests.readKnown(body, CheckBody.class);
        caller.rights().require(Right.CONSUME, request.queue());
        if (request.unfiltered()) {
            groups.requireNoFilter(caller.get(), request.queue(), request.consumerGroup());
        }
        return new Checked(request.fromStart() ? groups.oldMessages(caller.get(), request.queue(), request.consumerGroup()) : 0);
    }

    @POST
    @Path("release")
    @QueueFrom(Source.CODE)
    public void release(byte[] body) {
        ReleaseBody request = requests.readKnown(body, ReleaseBody.class);
        if (mayChange(request.leaseId())) {
            pulls.release(caller.get(), Objects.requireNonNullElse(request.consumerGroup(), ""), request.leaseId(), request.partitionId(),
                request.offsets());
        }
    }

    @POST
    @Path("shorten")
    @QueueFrom(Source.CODE)
    public void shorten(byte[] body) {
        ShortenBody request = requests.readKnown(body, ShortenBody.class);
        if (mayChange(request.leaseId())) {
            pulls.shorten(caller.get(), Objects.requireNonNullElse(request.consumerGroup(), ""), request.leaseId(), request.partitionId(),
                request.lastOffset());
        }
    }

    /** Without the permission, this refuses a live lease, and returns false for one that has ended. */
    private boolean mayChange(String leaseId) {
        Optional<LeaseId> lease = LeaseId.parse(leaseId);
        return lease.isEmpty() || partitionRights.requireForLease(lease.get().partitionIds(),
            () -> transactions.prepare(() -> leases.isLive(caller.get().tenant(), lease.get())));
    }

    @POST
    @Path("peek")
    @QueueFrom(Source.CODE)
    public Peeked peek(byte[] body) {
        PeekBody request = requests.readKnown(body, PeekBody.class);
        caller.rights().require(Right.CONSUME, request.queue());
        Peek page = new Peek(request.queue(), partition(request.partition()), Objects.requireNonNullElse(request.after(), -1L),
            request.deliverable());
        return new Peeked(pulls.peek(caller.get(), page).stream().map(PullResource::view).toList());
    }

    @POST
    @Path("take")
    @QueueFrom(Source.CODE)
    public Taken take(byte[] body) {
        TakeBody request = requests.readKnown(body, TakeBody.class);
        caller.rights().require(Right.CONSUME, request.queue());
        return pulls.take(caller.get(), request.queue(), partition(request.partition()), request.offsets(), request.leaseSeconds())
            .map(this::deliver).orElseGet(() -> new Taken(List.of(), () -> { }));
    }

    private Taken deliver(LeasedBatch lease) {
        Delivery received = pops.received(lease.request(), lease.delivery(), ClientConnection.of(CurrentRequest.http()));
        return new Taken(received.messages(), received.isEmpty() ? () -> { } : () -> pops.release(lease.request(), received));
    }

    private static PeekedMessage view(Peek.Found found) {
        Head head = found.head();
        return new PeekedMessage(head.id(), head.partition(), head.offset(), WireTime.micros(head.createdAt()), found.priority(),
            found.expired(), MessageHeaders.text(head.headers()), found.payload());
    }

    private static String partition(@Nullable String named) {
        return Objects.requireNonNullElse(named, Push.DEFAULT_PARTITION);
    }

    private Owned owned(String queue, @Nullable String group) {
        return new Owned(caller.get().tenant(), queue, Objects.requireNonNullElse(group, ""));
    }
}
