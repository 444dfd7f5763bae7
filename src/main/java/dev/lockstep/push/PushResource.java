package dev.lockstep.push;

import dev.lockstep.message.MemberHeader;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.idempotency.IdempotentCalls;
import dev.lockstep.platform.input.Warnings;
import dev.lockstep.platform.json.JsonBody;
import dev.lockstep.platform.json.JsonValue;
import dev.lockstep.platform.json.JsonValue.Kind;
import dev.lockstep.platform.json.KnownNames;
import dev.lockstep.platform.security.AccessLevel;
import dev.lockstep.platform.security.CurrentCaller;
import dev.lockstep.platform.security.QueueFrom;
import dev.lockstep.platform.security.QueueFrom.Source;
import dev.lockstep.platform.security.RequiredLevel;
import dev.lockstep.platform.security.Right;
import dev.lockstep.platform.trace.MessagingCall;
import dev.lockstep.platform.trace.SpanLinks;
import dev.lockstep.platform.trace.TraceContext;
import dev.lockstep.push.PushResponses.ItemResponse;
import dev.lockstep.step.Push;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.ArrayList;
import java.util.List;

/** {@code POST /api/v1/push} (contract section B.1). */
@ApplicationScoped
@Path("api/v1/push")
@Produces(MediaType.APPLICATION_JSON)
@RequiredLevel(AccessLevel.WRITE_ONLY)
public class PushResource {
    private static final int BODY_DEPTH = 3;
    private static final KnownNames FIELDS = KnownNames.of("field of a push", "items")
        .advising("it belongs into each item", "queue", "partition", "transactionId");
    private static final PushItemParser ITEMS = new PushItemParser(ErrorCode.BAD_BODY);

    @Inject
    private PushBatches pushes;
    @Inject
    private CurrentCaller caller;
    @Inject
    private IdempotentCalls calls;
    @Context
    private HttpHeaders headers;

    @POST
    @QueueFrom(Source.CODE)
    public Response push(byte[] body) {
        TraceContext trace = TraceContext.of(headers).orElse(null);
        List<Push> items = parse(body);
        caller.rights().require(Right.PUSH, items, Push::queue);
        SpanLinks.ofThisCall().describe(() -> MessagingCall.sending("push", items));
        List<ItemResponse> responses = pushes.push(caller.get(), trace, items,
            calls.key(body, Response.Status.CREATED.getStatusCode()));
        responses.forEach(response -> response.warnings().forEach(Warnings::add));
        for (ItemResponse response : responses) {
            if (response.isDuplicate()) {
                MemberHeader.warnOfDuplicate(items.get(response.index()).headers());
            }
        }
        return Response.status(Response.Status.CREATED).type(MediaType.APPLICATION_JSON_TYPE).entity(responses).build();
    }

    /** @throws Refusal bad_body if the body is no JSON object with an array of items, or what {@link PushItemParser} throws */
    static List<Push> parse(byte[] body) {
        try {
            return items(JsonBody.parse(body, BODY_DEPTH, ErrorCode.BAD_BODY));
        } catch (Refusal e) {
            throw e.code() == ErrorCode.BAD_BODY ? new Refusal(e.code(), "bad push body: " + e.getMessage()) : e;
        }
    }

    private static List<Push> items(JsonValue root) {
        JsonValue list = root.is(Kind.OBJECT) ? root.field("items") : null;
        if (list == null || !list.is(Kind.ARRAY)) {
            throw new Refusal(ErrorCode.BAD_BODY, "it has no array of items");
        }
        FIELDS.check(root);
        List<Push> items = new ArrayList<>();
        for (JsonValue element : list.elements()) {
            PushItemParser.FIELDS.check(element);
            items.add(ITEMS.parse(element, "item at index " + items.size()));
        }
        return items;
    }
}
