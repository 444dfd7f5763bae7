package dev.lockstep.stream;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonRawValue;
import dev.lockstep.platform.database.DatabaseFailure;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.json.WireTime;
import dev.lockstep.platform.rest.ErrorResponse;
import dev.lockstep.platform.security.AccessLevel;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.platform.security.CurrentCaller;
import dev.lockstep.platform.security.QueueFrom;
import dev.lockstep.platform.security.QueueFrom.Source;
import dev.lockstep.platform.security.RequiredLevel;
import dev.lockstep.platform.trace.TraceContext;
import dev.lockstep.push.PushResponses.ItemResponse;
import dev.lockstep.stream.CycleResponses.AckResponse;
import dev.lockstep.stream.IdleClaimParser.IdleClaim;
import dev.lockstep.stream.IdleClaimParser.Listing;
import dev.lockstep.stream.IdleClaimResponses.ClaimResponse;
import dev.lockstep.stream.IdleClaimService.MissingCursors;
import dev.lockstep.stream.StreamParser.Cycle;
import dev.lockstep.stream.StreamParser.Registration;
import dev.lockstep.stream.StreamParser.StateRead;
import dev.lockstep.stream.StreamRepository.StateRow;
import dev.lockstep.stream.StreamService.Outcome;
import dev.lockstep.stream.StreamService.Registered;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;

/** The routes of the stream engine that runs in the client SDKs (stream contract sections 2 to 4). */
@ApplicationScoped
@Path("streams/v1")
@Produces(MediaType.APPLICATION_JSON)
@RequiredLevel(AccessLevel.READ_WRITE)
@QueueFrom(Source.NOWHERE)
public class StreamResource {
    @Inject
    private StreamService service;
    @Inject
    private StreamRepository repository;
    @Inject
    private IdleClaimService claims;
    @Inject
    private ShardRepository shards;
    @Inject
    private Transactions transactions;
    @Inject
    private CurrentCaller caller;
    @Context
    private HttpHeaders headers;

    record ErrorBody(boolean success, String error, String code) {
    }

    record RegisteredResponse(boolean success, @JsonProperty("query_id") UUID queryId, String name, @JsonProperty("config_hash") String configHash,
                              boolean fresh, boolean reset) {
    }

    record MismatchResponse(boolean success, @JsonProperty("query_id") UUID queryId, String name, String error, String code) {
    }

    record StateResponse(boolean success, List<Row> rows) {
        record Row(String key, @JsonRawValue String value, @JsonProperty("updated_at") String updatedAt) {
            static Row of(StateRow row) {
                return new Row(row.key(), row.value(), WireTime.micros(row.updatedAt()));
            }
        }
    }

    record RefusedResponse(boolean success, String reason, String error, @JsonProperty("query_id") UUID queryId,
                           @JsonProperty("partition_id") String partitionId, @JsonProperty("state_ops_applied") int stateOperations,
                           @JsonProperty("push_results") List<ItemResponse> pushes, @JsonProperty("ack_result") AckResponse ack) {
        static RefusedResponse of(Cycle cycle, Refusal refusal) {
            return new RefusedResponse(false, refusal.code().wireName(), refusal.getMessage(), cycle.queryId(), Long.toString(cycle.partitionId()), 0,
                List.of(), null);
        }
    }

    /** Registers a query when a worker starts. */
    @POST
    @Path("queries")
    public Response register(byte[] body) {
        return respond(() -> {
            Registration query = StreamParser.registration(body);
            UUID tenant = caller.get().tenant();
            Registered registered = transactions.retry(() -> service.register(tenant, query));
            if (registered.outcome() == Outcome.MISMATCH) {
                return ErrorResponse.response(ErrorCode.CONFIG_MISMATCH, new MismatchResponse(false, registered.queryId(), query.name(),
                    "config_hash mismatch: the query is registered with another shape; register it with reset, which deletes its state, or under"
                        + " another name", ErrorCode.CONFIG_MISMATCH.wireName()));
            }
            return Response.ok(new RegisteredResponse(true, registered.queryId(), query.name(), query.configHash(),
                registered.outcome() == Outcome.FRESH, registered.outcome() == Outcome.RESET)).build();
        });
    }

    /** Applies a cycle. One that is refused has status 200, so that clients do not repeat it. */
    @POST
    @Path("cycle")
    public Response apply(byte[] body) {
        return respond(() -> {
            Cycle cycle = StreamParser.cycle(body);
            Caller owner = caller.get();
            TraceContext trace = TraceContext.of(headers).orElse(null);
            try {
                return Response.ok(transactions.retry(() -> service.apply(owner, cycle, trace))).build();
            } catch (Refusal refusal) {
                if (refusal.code().status() != Response.Status.OK.getStatusCode()) {
                    throw refusal;
                }
                return Response.ok(RefusedResponse.of(cycle, refusal)).build();
            }
        });
    }

    /** Reads the state of a query for one partition, without a limit: clients compute on it as a whole. */
    @POST
    @Path("state/get")
    @RequiredLevel(AccessLevel.READ_ONLY)
    public Response read(byte[] body) {
        return respond(() -> {
            caller.requirePayloads();
            StateRead read = StreamParser.stateRead(body);
            UUID tenant = caller.get().tenant();
            List<StateRow> rows = transactions.call(() -> repository.read(tenant, read)).orElseThrow(StreamService::notFound);
            return Response.ok(new StateResponse(true, rows.stream().map(StateResponse.Row::of).toList())).build();
        });
    }

    /** Lists the partitions on which a query has state, so that a runner finds the windows that another one has left open. */
    @POST
    @Path("state/partitions")
    public Response listPartitions(byte[] body) {
        return respond(() -> {
            Listing listing = IdleClaimParser.listing(body);
            UUID tenant = caller.get().tenant();
            return Response.ok(transactions.call(() -> shards.list(tenant, listing)).orElseThrow(StreamService::notFound)).build();
        });
    }

    /** Leases idle partitions with an empty batch. It does not wait for any of them. */
    @POST
    @Path("claim")
    public Response claim(byte[] body) {
        return respond(() -> {
            IdleClaim claim = IdleClaimParser.claim(body);
            UUID tenant = caller.get().tenant();
            return Response.ok(transactions.retry(() -> claimWithoutWaiting(tenant, claim))).build();
        });
    }

    private ClaimResponse claimWithoutWaiting(UUID tenant, IdleClaim claim) {
        try {
            return claims.claim(tenant, claim, MissingCursors.CREATE);
        } catch (RuntimeException e) {
            if (!DatabaseFailure.isLockTimeout(e)) {
                throw e;
            }
            return claims.claim(tenant, claim, MissingCursors.REPORT_BUSY);
        }
    }

    private static Response respond(Supplier<Response> call) {
        try {
            return call.get();
        } catch (Refusal refusal) {
            return ErrorResponse.response(refusal.code(), new ErrorBody(false, refusal.getMessage(), refusal.code().wireName()));
        }
    }
}
