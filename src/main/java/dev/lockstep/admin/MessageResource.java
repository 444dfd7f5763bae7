package dev.lockstep.admin;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonRawValue;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.lockstep.admin.MessageBrowseRepository.Filter;
import dev.lockstep.admin.PartitionResource.LastError;
import dev.lockstep.message.QueueOptions;
import dev.lockstep.platform.Names;
import dev.lockstep.platform.audit.Audited;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.input.Destructive;
import dev.lockstep.platform.rest.ErrorResponse;
import dev.lockstep.platform.security.AccessLevel;
import dev.lockstep.platform.security.CurrentCaller;
import dev.lockstep.platform.security.RequiredLevel;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.Encoded;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.OptionalLong;
import java.util.UUID;

/** {@code /api/v1/messages}: browsing messages, and their dead letters by the message's address (contract sections F.1, F.2). */
@Path("/api/v1/messages")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@RequiredLevel(AccessLevel.READ_ONLY)
public class MessageResource {
    /** The farthest page: beyond it a list has to be narrowed by its instants. */
    static final long MAX_OFFSET = 10_000;
    private static final int LIMIT = 200;
    private static final int MAX_LIMIT = 1000;

    @Inject
    private MessageBrowseRepository messages;
    @Inject
    private DeadLetterRepository deadLetters;
    @Inject
    private ReplayService replays;
    @Inject
    private ReplayResponses replayResponses;
    @Inject
    private CurrentCaller caller;
    @Inject
    private Transactions transactions;

    /**
     * A page of messages, the newest first.
     *
     * @param total of this page
     * @param mode of the partitions that were looked at
     */
    public record MessageList(List<MessageView> messages, int total, Page pagination, Readers mode) {
    }

    /**
     * A message as it is browsed.
     *
     * @param data the payload as JSON text, shown under both its names; null when the messages before it in a list filled the response
     * @param payloadAvailable whether the payload is in the response
     * @param queueStatus for queue mode alone, null when queue mode does not read the partition
     * @param leaseExpiresAt of the live lease that covers it and ends last, null without one
     * @param segment where it is stored: by itself, at its offset
     * @param onlyGroup the one group that gets it, because its dead letter was replayed for that group; null if all groups get it
     */
    public record MessageView(UUID id, String transactionId, String txnHash, @JsonRawValue String data, UUID traceId, String producerSub,
                              String createdAt, long offset, String queue, String partition, String partitionId, String status,
                              String queueStatus, BusStatus busStatus, String queuePath, String namespace, String task, long queuePriority,
                              boolean payloadAvailable, String leaseExpiresAt, boolean isEncrypted, StoredAt segment, String onlyGroup) {
        /** {@code data} under its other name. */
        @JsonProperty
        @JsonRawValue
        public String payload() {
            return data;
        }
    }

    /** @param consumedBy named groups that have settled the message, of {@code totalGroups} that read its partition */
    public record BusStatus(int consumedBy, int totalGroups) {
    }

    public record StoredAt(long seq, int frameIdx) {
    }

    /**
     * Who reads the partitions: queue mode, named groups, both or none.
     *
     * @param busGroupsCount named groups
     */
    public record Readers(boolean hasQueueMode, int busGroupsCount, String type) {
        static Readers of(boolean hasQueueMode, int namedGroups) {
            if (namedGroups == 0) {
                return new Readers(hasQueueMode, 0, hasQueueMode ? "queue" : "none");
            }
            return new Readers(hasQueueMode, namedGroups, hasQueueMode ? "hybrid" : "bus");
        }
    }

    /**
     * A message and what its groups have done with it.
     *
     * @param errorMessage of its newest dead letter, null without one
     * @param errorDetail the first frames of the exception that made it a dead letter, null without one
     * @param retryCount of its newest dead letter, 0 without one
     * @param copies the other messages of the partition with its transactionId, in their order; at most 100
     */
    public record MessageDetail(@JsonUnwrapped MessageView message, String errorMessage, String errorDetail, long retryCount, QueueOptions queueConfig,
                                Readers mode, List<GroupProgress> consumerGroups, List<Copy> copies) {
    }

    /**
     * A group with a cursor on the message's partition.
     *
     * @param leaseExpiresAt of the lease that covers the message, null without a live one
     * @param lastError why the group's last attempt failed, null if none has or the message is settled
     * @param deadLetter null if the message is no dead letter of the group
     */
    public record GroupProgress(String name, long committed, boolean consumed, String leaseExpiresAt, LastError lastError, GivenUp deadLetter) {
    }

    /**
     * Why a group is past a message that it has not settled.
     *
     * @param id of the dead letter
     * @param error of the last attempt
     * @param skipReason why an operator skipped the message, empty if nobody said; null if the group gave it up
     */
    public record GivenUp(UUID id, String error, String skipReason, long retryCount, String at) {
        static GivenUp of(UUID id, String error, String skipReason, long retryCount, String at) {
            return at == null ? null : new GivenUp(id, error, skipReason, retryCount, at);
        }
    }

    /**
     * Another message with the same transactionId.
     *
     * @param onlyGroup the group whose dead letter was replayed; null if a client pushed the transactionId again after the dedup window
     */
    public record Copy(long offset, String onlyGroup, String createdAt) {
    }

    /** @param deleted how many dead letters, of all groups */
    public record Deleted(boolean success, String partitionId, String transactionId, int deleted) {
    }

    public record NotDeleted(boolean success, String partitionId, String transactionId, String error, String message) {
    }

    @GET
    public MessageList list(@QueryParam("queue") String queue, @QueryParam("partition") String partition,
                            @QueryParam("namespace") String namespace, @QueryParam("task") String task,
                            @QueryParam("status") String status, @QueryParam("from") String from, @QueryParam("to") String to,
                            @QueryParam("limit") String limit, @QueryParam("offset") String offset) {
        Filter filter = Filter.of(queue, partition, namespace, task, status, from, to);
        Page page = Page.of(limit, offset, LIMIT, MAX_LIMIT);
        if (page.offset() > MAX_OFFSET) {
            throw new Refusal(ErrorCode.BAD_REQUEST, "offset must be at most " + MAX_OFFSET + ": narrow the list by from and to");
        }
        return transactions.call(() -> messages.list(caller.get().tenant(), filter, page));
    }

    /** A message; without an offset, the newest one with the transactionId. */
    @GET
    @Path("{partitionId}/{transactionId}")
    public MessageDetail detail(@Encoded @PathParam("partitionId") String partitionId,
                                @Encoded @PathParam("transactionId") String transactionId, @QueryParam("offset") String offset) {
        Long at = offset == null || offset.isEmpty() ? null : Long.valueOf(Parameters.number("offset", offset, 0));
        OptionalLong partition = Parameters.partitionId(Names.ofSegment(partitionId));
        String txn = Names.ofSegment(transactionId);
        return partition.stream().boxed()
            .flatMap(id -> transactions.call(() -> messages.detail(caller.get().tenant(), id, txn, at)).stream())
            .findFirst().orElseThrow(() -> new Refusal(ErrorCode.NOT_FOUND, "Message not found"));
    }

    /** Deletes the dead letters of a message. The message itself stays, and so does one without dead letters. */
    @DELETE
    @Audited
    @Destructive
    @Path("{partitionId}/{transactionId}")
    @RequiredLevel(AccessLevel.READ_WRITE)
    public Response delete(@Encoded @PathParam("partitionId") String partitionId,
                           @Encoded @PathParam("transactionId") String transactionId) {
        String id = Names.ofSegment(partitionId);
        String txn = Names.ofSegment(transactionId);
        OptionalLong partition = Parameters.partitionId(id);
        int deleted = partition.isEmpty() ? 0
            : transactions.call(() -> deadLetters.delete(caller.get().tenant(), partition.getAsLong(), txn));
        return deleted > 0 ? Response.ok(new Deleted(true, id, txn, deleted)).build()
            : ErrorResponse.response(ErrorCode.NOT_FOUND, new NotDeleted(false, id, txn, "Message not found",
                "Only dead letters can be removed, and no dead letter has this address"));
    }

    /** Replays the newest dead letter of a message. */
    @POST
    @Audited
    @Destructive
    @Path("{partitionId}/{transactionId}/retry")
    @RequiredLevel(AccessLevel.READ_WRITE)
    public Response retry(@Encoded @PathParam("partitionId") String partitionId,
                          @Encoded @PathParam("transactionId") String transactionId, byte[] body) {
        OptionalLong partition = Parameters.partitionId(Names.ofSegment(partitionId));
        String txn = Names.ofSegment(transactionId);
        return partition.isEmpty() ? ReplayResponses.gone()
            : replayResponses.of(body, target -> replays.replay(caller.get(), partition.getAsLong(), txn, target));
    }
}
