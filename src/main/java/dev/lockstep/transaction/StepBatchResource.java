package dev.lockstep.transaction;

import dev.lockstep.claim.Delivery;
import dev.lockstep.platform.connection.ClientConnection;
import dev.lockstep.platform.contention.LockWait;
import dev.lockstep.platform.contention.WriteTurn;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.idempotency.IdempotencyKey;
import dev.lockstep.platform.idempotency.IdempotentCalls;
import dev.lockstep.platform.idempotency.RepeatedCallException;
import dev.lockstep.platform.input.Warnings;
import dev.lockstep.platform.security.AccessLevel;
import dev.lockstep.platform.security.CurrentRequest;
import dev.lockstep.platform.security.QueueFrom;
import dev.lockstep.platform.security.QueueFrom.Source;
import dev.lockstep.platform.security.RequiredLevel;
import dev.lockstep.platform.trace.SpanLinks;
import dev.lockstep.platform.trace.TraceContext;
import dev.lockstep.pop.PopResponse;
import dev.lockstep.pop.Pops;
import dev.lockstep.pop.StepPop;
import dev.lockstep.pop.UndeliverablePops;
import dev.lockstep.step.StepRefusedException;
import dev.lockstep.transaction.StepBatchResponse.Decided;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Takes several steps in one request, and adds them to one of the {@link StepBatches}. It hands back each step that would have to wait, or
 * would get an error or a warning. So no step delays another, and only {@link TransactionResource} knows those cases.
 */
@NullMarked
@ApplicationScoped
@Path("api/v1/transaction/batch")
@Produces(MediaType.APPLICATION_JSON)
@RequiredLevel(AccessLevel.READ_WRITE)
@UndeliverablePops.Released
public class StepBatchResource {
    @Inject
    private StepReader reader;
    @Inject
    private StepBatches steps;
    @Inject
    private Pops pops;
    @Inject
    private IdempotentCalls calls;

    /** A step of the group, with its place in the request. */
    private record Member(int index, StepCall call, WriteTurn turn) {
    }

    @POST
    @QueueFrom(Source.CODE)
    public Response commit(byte[] body) {
        HttpServletRequest request = CurrentRequest.http();
        List<StepEntry> entries = StepEntry.parse(body);
        refuseHeadersOfOneStep(request, entries);
        LockWait.keepThread();
        String ownUri = request.getRequestURI().substring(0, request.getRequestURI().lastIndexOf("/batch"));
        StepGroup group = new StepGroup();
        List<Member> members = new ArrayList<>();
        List<Optional<Outcome>> outcomes = List.of();
        try {
            for (int i = 0; i < entries.size(); i++) {
                int index = i;
                read(entries.get(i), ownUri).flatMap(call -> join(group, index, call)).ifPresent(members::add);
            }
            outcomes = steps.commitTogether(group);
        } finally {
            for (int i = 0; i < members.size(); i++) {
                end(members.get(i), i < outcomes.size() ? outcomes.get(i) : Optional.empty());
            }
        }
        List<StepBatchResponse.Entry> results = new ArrayList<>(entries.stream().map(_ -> StepBatchResponse.SEND_ALONE).toList());
        for (int i = 0; i < members.size(); i++) {
            Member member = members.get(i);
            outcomes.get(i).ifPresent(outcome -> results.set(member.index(), result(member.call(), outcome, request)));
        }
        return Response.ok(new StepBatchResponse(results), MediaType.APPLICATION_JSON_TYPE).build();
    }

    /** A tracing agent adds the trace of the thread that sends. The steps of other threads would lose theirs. */
    private static void refuseHeadersOfOneStep(HttpServletRequest request, List<StepEntry> entries) {
        if (request.getHeader(IdempotencyKey.HEADER) != null) {
            throw new Refusal(ErrorCode.BAD_REQUEST, "the header Idempotency-Key is for one step: give each entry an idempotencyKey");
        }
        if (request.getHeader("traceparent") != null && entries.stream().anyMatch(entry -> entry.traceparent().isEmpty())) {
            throw new Refusal(ErrorCode.BAD_REQUEST, "the header traceparent is for one step: give each entry a traceparent");
        }
    }

    /**
     * The key is that of the request that would carry the step alone, so such a request can repeat it. A missing right refuses the whole
     * request, as on every route.
     */
    private Optional<StepCall> read(StepEntry entry, String ownUri) {
        List<StepCall> read = new ArrayList<>(1);
        Optional<TraceContext> trace = entry.traceparent().flatMap(parent -> TraceContext.of(parent, ""));
        trace.ifPresent(origin -> SpanLinks.ofThisCall().link(origin));
        try {
            Optional<IdempotencyKey> key = entry.idempotencyKey()
                .map(sent -> calls.keyOfPost(sent, ownUri, entry.step().text().getBytes(StandardCharsets.UTF_8)));
            List<String> warnings = Warnings.of(() -> read.add(reader.read(entry.step(), key.orElse(null), trace.orElse(null))));
            return warnings.isEmpty() ? Optional.of(read.getFirst()) : Optional.empty();
        } catch (Refusal e) {
            if (e.code() == ErrorCode.FORBIDDEN) {
                throw e;
            }
            return Optional.empty();
        } catch (StepRefusedException | RepeatedCallException _) {
            return Optional.empty();
        }
    }

    private Optional<Member> join(StepGroup group, int index, StepCall asked) {
        Optional<WriteTurn> turn = LockWait.enterUnlessBehind(asked.footprint());
        if (turn.isEmpty()) {
            return Optional.empty();
        }
        Member member = new Member(index, asked, turn.get());
        boolean hasJoined = false;
        try {
            if (asked.pop() != null) {
                member = new Member(index, asked.with(pops.prepare(asked.caller(), asked.pop(), asked.acks())), turn.get());
            }
            hasJoined = steps.fitsBatch(member.call()) && !member.call().isPatient() && group.add(member.call());
            return hasJoined ? Optional.of(member) : Optional.empty();
        } catch (Refusal _) {
            return Optional.empty();
        } finally {
            if (!hasJoined) {
                end(member, Optional.empty());
            }
        }
    }

    private void end(Member member, Optional<Outcome> outcome) {
        member.turn().end(outcome.isPresent());
        StepPop pop = member.call().pop();
        if (pop != null && pop.call() != null) {
            pops.learn(pop, outcome.map(Outcome::next).orElse(null));
        }
    }

    private StepBatchResponse.Entry result(StepCall call, Outcome outcome, HttpServletRequest request) {
        StepRefusedException refused = outcome.refused();
        if (refused != null) {
            return refused.code().equals(ErrorCode.STORAGE_FULL.wireName()) ? StepBatchResponse.SEND_ALONE
                : new Decided(StepResponse.refused(call.step(), refused));
        }
        StepPop pop = call.pop();
        if (pop == null) {
            return new Decided(StepResponse.told(call.step(), outcome.tell(), null));
        }
        Delivery delivery = pops.received(pop.request(), outcome.next(), ClientConnection.of(request));
        return new Decided(StepResponse.told(call.step(), outcome.tell(), PopResponse.of(pop.target(), pop.request(), delivery, pops)));
    }
}
