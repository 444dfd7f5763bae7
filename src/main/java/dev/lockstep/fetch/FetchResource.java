package dev.lockstep.fetch;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonRawValue;
import dev.lockstep.fetch.FetchRepository.ChangedPage;
import dev.lockstep.fetch.FetchRepository.ChangedPages;
import dev.lockstep.fetch.FetchRepository.Found;
import dev.lockstep.fetch.FetchRepository.PartitionRead;
import dev.lockstep.fetch.FetchRequest.Changed;
import dev.lockstep.fetch.FetchRequest.Fetch;
import dev.lockstep.fetch.FetchRequest.Lookup;
import dev.lockstep.fetch.FetchRequest.Read;
import dev.lockstep.fetch.WaitingFetches.WaitingFetch;
import dev.lockstep.platform.cell.Cell;
import dev.lockstep.platform.contention.LockWait;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.json.CallMemory;
import dev.lockstep.platform.json.WireTime;
import dev.lockstep.platform.rest.ErrorResponse;
import dev.lockstep.platform.security.AccessLevel;
import dev.lockstep.platform.security.CallRights;
import dev.lockstep.platform.security.CurrentCaller;
import dev.lockstep.platform.security.QueueFrom;
import dev.lockstep.platform.security.QueueFrom.Source;
import dev.lockstep.platform.security.RequiredLevel;
import dev.lockstep.platform.security.Right;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.container.AsyncResponse;
import jakarta.ws.rs.container.Suspended;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Reads messages by offset, without a lease or a consumer group (contract section B.6). */
@ApplicationScoped
@Path("api/v1")
@Produces(MediaType.APPLICATION_JSON)
public class FetchResource {
    private static final String NO_QUEUE = "UNKNOWN_TOPIC_OR_PARTITION";
    private static final String NOT_IN_LOG = "OFFSET_OUT_OF_RANGE";
    private static final String UNREADABLE = "UNREADABLE_PAYLOAD";
    private static final String BAD_CURSOR = "BAD_CURSOR";

    @Inject
    private FetchRepository repository;
    @Inject
    private WaitingFetches waiting;
    @Inject
    private Transactions transactions;
    @Inject
    private CurrentCaller caller;

    /** One result for each entry of the request, in order. */
    record Entries<T>(List<T> entries) {
    }

    /** @param ts when it was pushed */
    record Message(long offset, String transactionId, @JsonRawValue String payload, String ts,
                   @JsonInclude(JsonInclude.Include.NON_NULL) @JsonRawValue String headers) {
    }

    /**
     * What was read of a partition.
     *
     * @param highWatermark the offset that the next message will get
     * @param logStartOffset the first offset that retention has left
     * @param error absent if the partition could be read
     */
    record Fetched(String queue, String partition, List<Message> records, long highWatermark, long logStartOffset,
                   @JsonInclude(JsonInclude.Include.NON_NULL) String error) {
        static Fetched of(Read read, PartitionRead found) {
            boolean inLog = read.offset() >= found.logStart() && read.offset() <= found.nextOffset();
            String error = !inLog ? NOT_IN_LOG : found.isCut() && found.messages().isEmpty() ? UNREADABLE : null;
            return new Fetched(read.queue(), read.partition(), found.messages().stream()
                .map(message -> new Message(message.offset(), message.transactionId(), message.payload(),
                    WireTime.micros(message.createdAt()), message.headers()))
                .toList(), found.nextOffset(), found.logStart(), found.queueId() == null ? NO_QUEUE : error);
        }
    }

    /** @param offset of the first message at the instant or later; null, like {@code ts}, if there is none */
    record FoundOffset(String queue, String partition, Long offset, String ts, long highWatermark, long logStartOffset,
                       @JsonInclude(JsonInclude.Include.NON_NULL) String error) {
        static FoundOffset of(Lookup lookup, Found found) {
            return new FoundOffset(lookup.queue(), lookup.partition(), found.offset(), WireTime.micros(found.createdAt()), found.nextOffset(),
                found.logStart(), found.queueId() == null ? NO_QUEUE : null);
        }
    }

    /** @param lastOffset -1 if nothing was ever pushed to it */
    record ChangedPartition(String id, String name, long lastOffset, long logStart, String lastWriteAt) {
    }

    /** @param next the cursor of the next page, null on the last one */
    record ChangedEntry(String queue, List<ChangedPartition> partitions, String next,
                        @JsonInclude(JsonInclude.Include.NON_NULL) String error) {
        static ChangedEntry of(Changed entry, ChangedPage page) {
            String error = page.queueId() == null ? NO_QUEUE : entry.hasBadCursor() ? BAD_CURSOR : null;
            if (error != null) {
                return new ChangedEntry(entry.queue(), List.of(), null, error);
            }
            List<ChangedPartition> partitions = page.partitions().stream().map(partition -> new ChangedPartition(
                Long.toString(partition.id()), partition.name(), partition.nextOffset() - 1, partition.logStart(),
                WireTime.micros(partition.writtenAt()))).toList();
            return new ChangedEntry(entry.queue(), partitions,
                page.hasMore() ? FetchRequest.cursor(partitions.get(partitions.size() - 1).name()) : null, null);
        }
    }

    /**
     * @param safeTime a later call returns every message that was pushed up to this instant: the {@code since} of the next listing
     * @param safeTimeDegraded always false
     */
    record ChangedPartitions(String safeTime, boolean safeTimeDegraded, List<ChangedEntry> entries) {
    }

    /** Reads partitions from an offset, and waits for messages if the call asks for it. */
    @POST
    @Path("fetch")
    @RequiredLevel(AccessLevel.READ_ONLY)
    @QueueFrom(Source.CODE)
    public void fetch(byte[] body, @Suspended AsyncResponse response) {
        // it is suspended already, and locks no row
        LockWait.keepThread();
        CallRights rights = caller.rights();
        if (!rights.isRestricted()) {
            caller.requirePayloads();
        }
        Fetch fetch = FetchRequest.fetch(body);
        rights.require(Right.READ, fetch.reads(), Read::queue);
        // with patterns that depends on the queues
        caller.requirePayloads();
        UUID tenant = caller.get().tenant();
        Entries<Fetched> now = read(tenant, fetch);
        if (fetch.maxWaitMillis() == 0 || isEnough(now, fetch)) {
            response.resume(now);
            return;
        }
        WaitingFetch wait = new WaitingFetch(tenant, fetch.reads().stream().map(Read::queue).toList(), isLast -> {
            try {
                Entries<Fetched> later = read(tenant, fetch);
                return (isLast || isEnough(later, fetch)) && response.resume(later);
            } catch (Refusal noMemory) {
                return response.resume(ErrorResponse.of(noMemory.code(), noMemory.getMessage()));
            } finally {
                CallMemory.release();
            }
        });
        Runnable end = Cell.bind(() -> waiting.end(wait));
        response.setTimeoutHandler(late -> end.run());
        response.setTimeout(fetch.maxWaitMillis(), TimeUnit.MILLISECONDS);
        waiting.await(wait);
    }

    private Entries<Fetched> read(UUID tenant, Fetch fetch) {
        List<PartitionRead> found = transactions.call(() -> repository.read(tenant, fetch));
        return new Entries<>(IntStream.range(0, found.size()).mapToObj(i -> Fetched.of(fetch.reads().get(i), found.get(i))).toList());
    }

    /** An error is an answer too: to wait would not change it. */
    private static boolean isEnough(Entries<Fetched> found, Fetch fetch) {
        return found.entries().isEmpty() || found.entries().stream().anyMatch(entry -> entry.error() != null) || found.entries().stream()
            .flatMap(entry -> entry.records().stream()).mapToLong(message -> message.payload().length()).sum() >= fetch.minBytes()
            || isCutShort(found.entries(), fetch);
    }

    /** Whether a response with a limit leaves messages out. It may then never reach {@code minBytes}. */
    private static boolean isCutShort(List<Fetched> entries, Fetch fetch) {
        return fetch.maxBytes() != FetchRequest.NO_LIMIT && entries.stream().anyMatch(entry -> !entry.records().isEmpty())
            && IntStream.range(0, entries.size())
                .anyMatch(i -> fetch.reads().get(i).offset() + entries.get(i).records().size() < entries.get(i).highWatermark());
    }

    /** Finds the offset at which a partition reaches an instant. */
    @POST
    @Path("fetch/offsets")
    @RequiredLevel(AccessLevel.READ_ONLY)
    @QueueFrom(Source.CODE)
    public Entries<FoundOffset> offsets(byte[] body) {
        List<Lookup> lookups = FetchRequest.lookups(body);
        caller.rights().require(Right.READ, lookups, Lookup::queue);
        UUID tenant = caller.get().tenant();
        List<Found> found = transactions.call(() -> repository.find(tenant, lookups));
        return new Entries<>(IntStream.range(0, found.size()).mapToObj(i -> FoundOffset.of(lookups.get(i), found.get(i))).toList());
    }

    /** Lists the partitions of queues, or those with new messages since an instant. */
    @POST
    @Path("partitions/changed")
    @RequiredLevel(AccessLevel.READ_ONLY)
    @QueueFrom(Source.CODE)
    public ChangedPartitions changed(byte[] body) {
        List<Changed> entries = FetchRequest.changed(body);
        caller.rights().require(Right.READ, entries, Changed::queue);
        UUID tenant = caller.get().tenant();
        ChangedPages found = transactions.call(() -> repository.changed(tenant, entries));
        return new ChangedPartitions(WireTime.micros(found.safeTime()), false, IntStream.range(0, entries.size())
            .mapToObj(i -> ChangedEntry.of(entries.get(i), found.pages().get(i))).toList());
    }
}
