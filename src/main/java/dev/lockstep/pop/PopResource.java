package dev.lockstep.pop;

import dev.lockstep.claim.Delivery;
import dev.lockstep.claim.PopRequest;
import dev.lockstep.claim.PopTarget;
import dev.lockstep.claim.PoppedMessage;
import dev.lockstep.platform.Names;
import dev.lockstep.platform.cell.Cell;
import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.platform.connection.ClientConnection;
import dev.lockstep.platform.contention.LockWait;
import dev.lockstep.platform.contention.PostponedException;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.input.ReadsQuery;
import dev.lockstep.platform.rest.ErrorResponse;
import dev.lockstep.platform.security.AccessLevel;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.platform.security.CurrentCaller;
import dev.lockstep.platform.security.CurrentRequest;
import dev.lockstep.platform.security.QueueFrom;
import dev.lockstep.platform.security.QueueFrom.Source;
import dev.lockstep.platform.security.RequiredLevel;
import dev.lockstep.platform.security.Right;
import dev.lockstep.platform.trace.MessagingCall;
import dev.lockstep.platform.trace.SpanLinks;
import dev.lockstep.pop.WaitingPopFilter.WaitingGet;
import dev.lockstep.queue.QueueHeader;
import dev.lockstep.ready.ReadinessIndexes;
import dev.lockstep.ready.WaitingPop;
import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ContextService;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Encoded;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.container.AsyncResponse;
import jakarta.ws.rs.container.Suspended;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * The three forms of GET pop (contract section B.3). Pops that do not wait are answered on the request's own thread; for those that may
 * wait, {@link WaitingPopFilter} calls the methods with {@link WaitingGet}.
 */
@ApplicationScoped
@Path("api/v1/pop")
@Produces(MediaType.APPLICATION_JSON)
@RequiredLevel(AccessLevel.READ_WRITE)
@UndeliverablePops.Released
@ReadsQuery
public class PopResource {
    /** In maintenance, a client that wants to wait is held back for so long: it repeats its pop at once. */
    private static final long MAINTENANCE_PAUSE_MILLIS = 1000;

    /** The response to a pop whose parameters contradict each other. */
    public record PopRefusal(boolean success, String error, String code, List<PoppedMessage> messages) {
        static Response response(String error) {
            return Response.status(Response.Status.BAD_REQUEST).type(MediaType.APPLICATION_JSON)
                .entity(new PopRefusal(false, error, ErrorCode.BAD_REQUEST.wireName(), List.of())).build();
        }
    }

    /** Whether a pop may find messages now. */
    public record Readiness(boolean ready) {
    }

    @Inject
    private Pops pops;
    @Inject
    private PopGroups groups;
    @Inject
    private WaitingPops waiting;
    @Inject
    private ReadinessIndexes indexes;
    @Inject
    private CurrentCaller caller;
    @Inject
    private Settings settings;
    @Context
    private UriInfo uri;
    @Resource
    private ContextService contexts;

    @GET
    @QueueFrom(Source.NOWHERE)
    public Response discover() {
        UnaryOperator<String> query = query();
        PopTarget target = PopTarget.discovery(PopRequest.text(query, "namespace"), PopRequest.text(query, "task"));
        PopRequest request = PopRequest.of(query, settings).discovering();
        return target.namespace().isEmpty() && target.task().isEmpty() ? PopRefusal.response("namespace or task is required")
            : pop(target, request);
    }

    @GET
    @Path("queue/{queue}")
    @QueueFrom(Source.CODE)
    public Response pop(@Encoded @PathParam("queue") String queue) {
        return pop(PopTarget.queue(Names.ofSegment(queue)), request(queue).withAutopilot(uri.getQueryParameters()::getFirst));
    }

    @GET
    @Path("queue/{queue}/partition/{partition}")
    @QueueFrom(Source.CODE)
    public Response popPinned(@Encoded @PathParam("queue") String queue, @Encoded @PathParam("partition") String partition) {
        return pop(PopTarget.partition(Names.ofSegment(queue), Names.ofSegment(partition)), request(queue));
    }

    @WaitingGet
    @Path("queue/{queue}")
    @QueueFrom(Source.CODE)
    public void await(@Encoded @PathParam("queue") String queue, @Suspended AsyncResponse response) {
        await(PopTarget.queue(Names.ofSegment(queue)), request(queue).withAutopilot(uri.getQueryParameters()::getFirst), response);
    }

    @WaitingGet
    @Path("queue/{queue}/partition/{partition}")
    @QueueFrom(Source.CODE)
    public void awaitPinned(@Encoded @PathParam("queue") String queue, @Encoded @PathParam("partition") String partition,
                            @Suspended AsyncResponse response) {
        await(PopTarget.partition(Names.ofSegment(queue), Names.ofSegment(partition)), request(queue), response);
    }

    /** Waits like a pop, but leases nothing, so the client may cancel it at any moment. */
    @GET
    @Path("queue/{queue}/ready")
    @QueueFrom(Source.CODE)
    public void awaitReady(@Encoded @PathParam("queue") String queue, @Suspended AsyncResponse response) {
        PopRequest request = request(queue);
        suspend(request, response, () -> watch(PopTarget.queue(Names.ofSegment(queue)), request, response));
    }

    private void watch(PopTarget target, PopRequest request, AsyncResponse response) {
        ClientConnection connection = ClientConnection.of(CurrentRequest.http());
        Consumer<Boolean> answer = ready -> {
            connection.endWatch();
            response.resume(Response.ok(new Readiness(ready), MediaType.APPLICATION_JSON_TYPE).build());
        };
        WaitingPop watcher = WaitingPop.ofWatcher(caller.get(), target, request, () -> answer.accept(true));
        pops.admit(caller.get(), target, request);
        boolean isReady = pops.areClosed() || waiting.isReady(watcher);
        LockWait.keepThread();
        if (isReady || PopRequest.text(uri.getQueryParameters()::getFirst, "timeout").isEmpty()) {
            answer.accept(isReady);
        } else {
            park(watcher, response, connection, () -> answer.accept(false));
        }
    }

    private UnaryOperator<String> query() {
        MultivaluedMap<String, String> parameters = uri.getQueryParameters();
        PopRequest.PARAMETERS.checkQuery(parameters);
        return parameters::getFirst;
    }

    private PopRequest request(String queue) {
        caller.rights().require(Right.CONSUME, Names.ofSegment(queue));
        PopRequest request = PopRequest.of(query(), settings);
        Names.requireFit(Names.ofSegment(queue), request.group());
        return request;
    }

    private Response pop(PopTarget target, PopRequest request) {
        if (request.contradiction() != null) {
            return PopRefusal.response(request.contradiction());
        }
        if (HttpMethod.HEAD.equals(CurrentRequest.http().getMethod())) {
            // a HEAD would take messages and show them to nobody
            return Response.noContent().build();
        }
        try {
            if (pops.areClosed()) {
                return inMaintenance(target, request);
            }
            Delivery delivery = pops.attempt(caller.get(), target, request);
            SpanLinks.ofThisCall().describe(() -> MessagingCall.receiving(target.queue(), request.group(), delivery.messages().size()));
            return response(caller.get(), target, request, pops.received(request, delivery, ClientConnection.of(CurrentRequest.http())),
                groups.marks(caller.get(), target, delivery.decision()));
        } catch (Refusal e) {
            return queueNotFound(e);
        }
    }

    /** That code has the status of a step that rolled back. Every other refusal is thrown again. */
    private static Response queueNotFound(Refusal refusal) {
        if (refusal.code() != ErrorCode.QUEUE_NOT_FOUND) {
            throw refusal;
        }
        return ErrorResponse.response(ErrorCode.BAD_REQUEST, new ErrorResponse(refusal.getMessage(), refusal.code().wireName(), null));
    }

    private Response inMaintenance(PopTarget target, PopRequest request) {
        pops.admit(caller.get(), target, request);
        Delivery nothing = Delivery.nothing(request);
        return response(caller.get(), target, request, nothing, groups.marks(caller.get(), target, nothing.decision()).inMaintenance());
    }

    private void await(PopTarget target, PopRequest request, AsyncResponse response) {
        suspend(request, response, () -> attemptOrWait(target, request, response));
    }

    private static void suspend(PopRequest request, AsyncResponse response, Runnable begin) {
        if (request.contradiction() != null) {
            response.resume(PopRefusal.response(request.contradiction()));
            return;
        }
        try {
            begin.run();
        } catch (Refusal e) {
            response.resume(queueNotFound(e));
        } catch (PostponedException e) {
            // JAX-RS would complete a suspended request that throws
            LockWait.postpone();
        }
    }

    private void attemptOrWait(PopTarget target, PopRequest request, AsyncResponse response) {
        if (pops.areClosed()) {
            Response nothing = inMaintenance(target, request);
            respondAtTimeout(response, () -> response.resume(nothing));
            response.setTimeout(Math.min(MAINTENANCE_PAUSE_MILLIS, request.timeoutMillis()), TimeUnit.MILLISECONDS);
            return;
        }
        Caller by = caller.get();
        ClientConnection connection = ClientConnection.of(CurrentRequest.http());
        SpanLinks links = SpanLinks.ofThisCall();
        Delivery delivery = pops.attempt(by, target, request);
        PopMarks marks = groups.marks(by, target, delivery.decision());
        Consumer<Delivery> answer = found -> answer(by, target, request, response, connection, links, found,
            found.isEmpty() ? marks : PopMarks.of(found.decision()));
        LockWait.keepThread();
        if (!delivery.isEmpty()) {
            answer.accept(delivery);
            return;
        }
        PopRequest waitingRequest = target.isPinned() ? request.waitingFrom(delivery.decision().nextCreatedAt()) : request;
        Consumer<RuntimeException> fail = why -> {
            connection.endWatch();
            response.resume(why);
        };
        park(WaitingPop.ofClient(by, target, waitingRequest, answer, fail), response, connection, () -> answer.accept(delivery));
    }

    private void park(WaitingPop pop, AsyncResponse response, ClientConnection connection, Runnable atTimeout) {
        List<String> preferences = Collections.list(CurrentRequest.http().getHeaders(ClaimGrace.HEADER));
        Duration grace = ClaimGrace.of(preferences, pop.request().timeoutMillis());
        respondAtTimeout(response, () -> waiting.timeOut(pop, grace, () -> {
            if (!response.isDone()) {
                atTimeout.run();
            }
        }));
        response.setTimeout(pop.request().timeoutMillis(), TimeUnit.MILLISECONDS);
        connection.watch(contexts.contextualRunnable(() -> response.setTimeout(1, TimeUnit.MILLISECONDS)));
        waiting.await(pop);
    }

    private static void respondAtTimeout(AsyncResponse response, Runnable answer) {
        Runnable bound = Cell.bind(answer);
        response.setTimeoutHandler(late -> bound.run());
    }

    /** Answers a waiting pop, from any thread. A delivery that comes after the timeout, or after the client has left, is released. */
    private void answer(Caller by, PopTarget target, PopRequest request, AsyncResponse response, ClientConnection connection,
                        SpanLinks links, Delivery delivery, PopMarks marks) {
        boolean sent = false;
        try {
            boolean present = delivery.isEmpty() ? connection.endWatch() : connection.endWatchBeforeOk();
            Delivery received = present ? delivery : Delivery.nothing(request);
            received.link(links);
            links.describe(() -> MessagingCall.receiving(target.queue(), request.group(), received.messages().size()));
            sent = response.resume(response(by, target, request, received, marks)) && present;
        } finally {
            if (!delivery.isEmpty() && !sent) {
                pops.release(request, delivery);
            }
        }
    }

    /** An empty delivery is 204, unless the client looks for a mark. */
    private Response response(Caller by, PopTarget target, PopRequest request, Delivery delivery, PopMarks marks) {
        boolean hasBody = !delivery.isEmpty() || marks.needBody();
        Response.ResponseBuilder response = hasBody
            ? Response.ok(PopResponse.of(target, request, delivery, marks, pops), MediaType.APPLICATION_JSON_TYPE) : Response.noContent();
        if (!target.isPinned() && !target.isDiscovery()) {
            indexes.of(by.tenant(), target, request.group()).refill().queueId()
                .ifPresent(id -> response.header(QueueHeader.NAME, QueueHeader.value(by.tenant(), id)));
        }
        return response.build();
    }
}
