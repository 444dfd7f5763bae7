package dev.lockstep.transaction;

import com.fasterxml.jackson.annotation.JsonRawValue;
import dev.lockstep.ack.AckParser;
import dev.lockstep.claim.Delivery;
import dev.lockstep.platform.connection.ClientConnection;
import dev.lockstep.platform.contention.LockWait;
import dev.lockstep.platform.database.DatabaseFailure;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.LimitRefusal;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.idempotency.IdempotencyKey;
import dev.lockstep.platform.idempotency.IdempotentCalls;
import dev.lockstep.platform.idempotency.RepeatedCallException;
import dev.lockstep.platform.input.Warnings;
import dev.lockstep.platform.json.JsonBody;
import dev.lockstep.platform.json.JsonValue;
import dev.lockstep.platform.rest.ErrorResponse;
import dev.lockstep.platform.security.AccessLevel;
import dev.lockstep.platform.security.CurrentRequest;
import dev.lockstep.platform.security.QueueFrom;
import dev.lockstep.platform.security.QueueFrom.Source;
import dev.lockstep.platform.security.RequiredLevel;
import dev.lockstep.platform.trace.MessagingCall;
import dev.lockstep.platform.trace.SpanLinks;
import dev.lockstep.platform.trace.TraceContext;
import dev.lockstep.pop.PopResponse;
import dev.lockstep.pop.Pops;
import dev.lockstep.pop.StepPop;
import dev.lockstep.pop.UndeliverablePops;
import dev.lockstep.pop.UndeliverablePops.WithMessages;
import dev.lockstep.step.Ack;
import dev.lockstep.step.Step;
import dev.lockstep.step.StepRefusedException;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.nio.charset.StandardCharsets;
import java.util.stream.IntStream;

/** POST /api/v1/transaction (contract section A). */
@ApplicationScoped
@Path("api/v1/transaction")
@Produces(MediaType.APPLICATION_JSON)
@RequiredLevel(AccessLevel.READ_WRITE)
@UndeliverablePops.Released
public class TransactionResource {
    @Inject
    private StepBatches steps;
    @Inject
    private StepReader reader;
    @Inject
    private Pops pops;
    @Inject
    private IdempotentCalls calls;
    @Context
    private HttpHeaders headers;

    /**
     * The response to the repetition of a step with a pop: the results of the first time, and messages that are popped now.
     *
     * @param results JSON text
     */
    record Repeated(String transactionId, boolean success, @JsonRawValue String results, PopResponse pop) implements WithMessages {
        static Repeated of(JsonValue first, PopResponse pop) {
            return new Repeated(first.field("transactionId").string(), true, first.field("results").text(), pop);
        }

        @Override
        public Runnable release() {
            return pop.release();
        }

        @Override
        public IntStream popSizes() {
            return pop.popSizes();
        }
    }

    @POST
    @QueueFrom(Source.CODE)
    public Response commit(byte[] body) {
        Step step = null;
        try {
            IdempotencyKey key = calls.key(body, Response.Status.OK.getStatusCode());
            StepCall call = reader.read(StepParser.body(body), key, TraceContext.of(headers).orElse(null));
            step = call.step();
            SpanLinks.ofThisCall().describe(() -> MessagingCall.of(call.step()));
            return call.pop() == null ? ok(StepResponse.told(step, steps.commit(call), null)) : commitAndPop(call, call.pop());
        } catch (LimitRefusal e) {
            return ErrorResponse.of(e.code(), e.getMessage());
        } catch (Refusal e) {
            return refused(e);
        } catch (StepRefusedException e) {
            if (e.code().equals(ErrorCode.STORAGE_FULL.wireName())) {
                return ErrorResponse.of(ErrorCode.STORAGE_FULL, e.getMessage());
            }
            warnOfAckWithoutGroup(step, body, e);
            StepResponse refused = StepResponse.refused(step, e);
            return e.code().equals(ErrorCode.QUEUE_FULL.wireName()) ? ErrorResponse.response(ErrorCode.QUEUE_FULL, refused) : ok(refused);
        } catch (RuntimeException e) {
            if (DatabaseFailure.of(e) == DatabaseFailure.LOCKED) {
                return ok(StepResponse.refused(ErrorCode.RESERVED, DatabaseFailure.LOCKED.message() + "; the transaction rolled back"));
            }
            throw e;
        }
    }

    private static void warnOfAckWithoutGroup(Step step, byte[] body, StepRefusedException refused) {
        if (step != null && refused.code().equals(ErrorCode.REJECTED_ACK.wireName())
            && step.operations().stream().anyMatch(part -> part instanceof Ack ack && ack.consumerGroup().equals(Ack.QUEUE_MODE))
            && !namesQueueMode(StepParser.body(body).fieldOrNull("operations"))) {
            Warnings.add(AckParser.WITHOUT_GROUP);
        }
    }

    /** Then the client has not forgotten its group. */
    private static boolean namesQueueMode(JsonValue operations) {
        return operations != null && operations.elements().stream().map(part -> part.fieldOrNull("consumerGroup"))
            .anyMatch(group -> group != null && Ack.QUEUE_MODE.equals(group.stringOrNull()));
    }

    private Response commitAndPop(StepCall call, StepPop asked) {
        try {
            // the preparation of the pop may wait for a lock too
            return ok(LockWait.inLine(call.footprint(), () -> commitWith(asked, call)));
        } catch (RepeatedCallException e) {
            // what the first call popped may have been released since
            PopResponse next = commitWith(asked, StepCall.of(call.caller(), new Step(), null)).pop();
            return e.with(Repeated.of(JsonBody.parse(e.body().getBytes(StandardCharsets.UTF_8), 1, ErrorCode.INTERNAL), next));
        }
    }

    private StepResponse commitWith(StepPop asked, StepCall call) {
        StepPop pop = pops.prepare(call.caller(), asked, call.acks());
        Outcome outcome = null;
        try {
            outcome = steps.commit(call.with(pop));
        } finally {
            pops.learn(pop, outcome == null ? null : outcome.next());
        }
        Delivery delivery = pops.received(pop.request(), outcome.next(), ClientConnection.of(CurrentRequest.http()));
        return StepResponse.told(call.step(), outcome, PopResponse.of(pop.target(), pop.request(), delivery, pops));
    }

    private static Response ok(StepResponse response) {
        return Response.ok(response, MediaType.APPLICATION_JSON_TYPE).build();
    }

    private static Response refused(Refusal refusal) {
        StepResponse response = StepResponse.refused(refusal.code(), refusal.getMessage());
        return switch (refusal.code()) {
            // the other routes answer 503, but a client that repeats a step until the pause ends would keep its messages leased
            case KV_DISABLED, TIMERS_DISABLED -> Response.status(Response.Status.FORBIDDEN).type(MediaType.APPLICATION_JSON).entity(response).build();
            default -> ErrorResponse.response(refusal.code(), response);
        };
    }
}
