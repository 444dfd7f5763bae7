package dev.lockstep.timer;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonRawValue;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.lockstep.platform.Names;
import dev.lockstep.platform.audit.Audited;
import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.platform.contention.Footprint;
import dev.lockstep.platform.contention.LockWait;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.LimitRefusal;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.idempotency.IdempotencyKey;
import dev.lockstep.platform.idempotency.IdempotentCalls;
import dev.lockstep.platform.input.Destructive;
import dev.lockstep.platform.json.JsonBody;
import dev.lockstep.platform.json.JsonValue;
import dev.lockstep.platform.json.JsonValue.Kind;
import dev.lockstep.platform.json.KnownNames;
import dev.lockstep.platform.json.RequestReader;
import dev.lockstep.platform.maintenance.Switch;
import dev.lockstep.platform.maintenance.Switches;
import dev.lockstep.platform.rest.ErrorResponse;
import dev.lockstep.platform.rest.Parameters;
import dev.lockstep.platform.security.AccessLevel;
import dev.lockstep.platform.security.CurrentCaller;
import dev.lockstep.platform.security.Payload;
import dev.lockstep.platform.security.QueueFrom;
import dev.lockstep.platform.security.QueueFrom.Source;
import dev.lockstep.platform.security.RequiredLevel;
import dev.lockstep.platform.security.Right;
import dev.lockstep.platform.trace.TraceContext;
import dev.lockstep.step.Timer;
import dev.lockstep.timer.TimerRepository.Upcoming;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.math.BigDecimal;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;

/** The timers routes (contract section D.1). */
@Path("/api/v1/timers")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
@RequiredLevel(AccessLevel.READ_ONLY)
public class TimerResource {
    private static final String ROUTE = "/api/v1/timers/";
    private static final KnownNames FIELDS = KnownNames.of("field of this call's body", "operations");
    private static final int BODY_DEPTH = 3;
    private static final int DEFAULT_PAGE = 100;
    private static final int MAX_PAGE = 1000;

    @Inject
    private TimerService service;
    @Inject
    private TimerRepository repository;
    @Inject
    private CurrentCaller caller;
    @Inject
    private Transactions transactions;
    @Inject
    private IdempotentCalls calls;
    @Inject
    private Switches switches;
    @Inject
    private Settings settings;
    @Inject
    private RequestReader requests;
    @Inject
    private AfterWarnings warnings;

    /** The results of several timers. */
    record Results(List<TimerResponse> results) {
    }

    /** A timer. {@code payload} is base64 of the stored bytes. */
    record Found(boolean found, @JsonUnwrapped TimerRow row, @Payload byte[] payload,
                 @JsonInclude(JsonInclude.Include.NON_NULL) @JsonRawValue String headers) {
    }

    /** The timer does not exist, has fired or was cancelled. */
    record Missing(boolean found, String queue, String timerKey) {
    }

    /**
     * A page of a queue's timers, in byte order of their keys.
     *
     * @param truncated whether more follow
     * @param nextAfter the last key of the page if more follow, else null
     */
    record Page(List<TimerRow> rows, boolean truncated, String nextAfter) {
        /** @param rows one more than the limit if more follow */
        static Page of(List<TimerRow> rows, int limit) {
            return rows.size() <= limit ? new Page(rows, false, null) : new Page(rows.subList(0, limit), true, rows.get(limit - 1).timerKey());
        }
    }

    /** When a timer fires instead. */
    record Move(@NotNull(message = "delayMs is required") BigDecimal delayMs) {
        Duration delay(long maxMillis) {
            if (delayMs.compareTo(BigDecimal.valueOf(maxMillis)) > 0) {
                throw new Refusal(ErrorCode.TIMERS_HORIZON, "delayMs is more than " + maxMillis + " ahead");
            }
            return delayMs.signum() <= 0 ? Duration.ZERO : Duration.ofMillis(delayMs.longValue());
        }
    }

    /** A refusal: {@code error} is its kind, {@code reason} the rule, {@code detail} is for people (contract section D.2). */
    record Error(String error, String reason, String detail) {
        static Error of(Refusal refusal) {
            return new Error(kind(refusal.code()), refusal.code().wireName(), refusal.getMessage());
        }

        private static String kind(ErrorCode code) {
            return switch (code) {
                case TIMERS_HORIZON -> "timer_horizon_exceeded";
                case TIMERS_PAYLOAD_TOO_LARGE -> "payload_too_large";
                case TIMERS_DISABLED, RETRY -> code.wireName();
                default -> ErrorCode.TIMERS_BAD_REQUEST.wireName();
            };
        }
    }

    /** Schedules, reschedules and cancels timers, all or none. */
    @POST
    @RequiredLevel(AccessLevel.WRITE_ONLY)
    @QueueFrom(Source.CODE)
    public Response apply(@Context HttpHeaders headers, byte[] body) {
        try {
            List<Timer> timers = TimerParser.parse(elements(body), TimerParser.Limits.of(settings));
            caller.rights().requireTimers(timers);
            IdempotencyKey key = idempotencyKey(body);
            if (timers.stream().anyMatch(Timer.Schedule.class::isInstance)) {
                calls.check(key, () -> switches.require(Switch.TIMERS_SCHEDULE));
            }
            warnings.add(caller.get().tenant(), timers, List.of());
            TraceContext trace = TraceContext.of(headers).orElse(null);
            return Response.ok(commit(key, timers.stream().map(timer -> new TimerKey(timer.queue(), timer.timerKey())).toList(),
                () -> new Results(service.apply(caller.get(), timers, trace).stream().map(TimerResponse::of).toList()))).build();
        } catch (LimitRefusal refusal) {
            return ErrorResponse.of(refusal.code(), refusal.getMessage());
        } catch (Refusal refusal) {
            return refusal.code() == ErrorCode.FORBIDDEN ? ErrorResponse.of(refusal.code(), refusal.getMessage())
                : ErrorResponse.response(refusal.code(), Error.of(refusal));
        }
    }

    private <R> R commit(IdempotencyKey key, List<TimerKey> changed, Supplier<R> change) {
        return LockWait.inLine(Footprint.overwriting(caller.get().tenant(), changed), () -> calls.commit(key, change));
    }

    private IdempotencyKey idempotencyKey(byte[] body) {
        return calls.key(body, Response.Status.OK.getStatusCode());
    }

    /** The elements of an array, or of an object's {@code operations}. */
    static List<JsonValue> elements(byte[] body) {
        JsonValue value = JsonBody.parse(body, BODY_DEPTH, ErrorCode.TIMERS_BAD_BODY);
        FIELDS.check(value);
        JsonValue operations = value.is(Kind.OBJECT) ? value.field("operations") : value;
        if (operations == null || !operations.is(Kind.ARRAY)) {
            throw new Refusal(ErrorCode.TIMERS_BAD_BODY, "the body must be an array of operations, or an object with such an array");
        }
        return operations.elements();
    }

    /** Lists the timers of all queues, or of one, in the order in which they fire. */
    @GET
    @QueueFrom(Source.QUERY)
    public Upcoming upcoming(@QueryParam("queue") String queue, @QueryParam("from") String from, @QueryParam("to") String to,
                             @QueryParam("after") String after, @QueryParam("limit") String limit,
                             @QueryParam("keyPrefix") String keyPrefix) {
        TimerFilter filter = TimerFilter.of(queue, Parameters.name(keyPrefix), from, to, after);
        int rows = limit(limit);
        UUID tenant = caller.get().tenant();
        return transactions.call(() -> repository.upcoming(tenant, filter, rows));
    }

    /** Lets a timer fire at another time, and changes nothing else of it. */
    @POST
    @Audited
    @Destructive
    @Path("/{queue}/{timerKey: .+}")
    @RequiredLevel(AccessLevel.READ_WRITE)
    @QueueFrom(Source.CODE)
    public Response move(@Context UriInfo uri, byte[] body) {
        TimerKey key = permitted(Right.OPERATE, uri);
        try {
            Duration delay = requests.readKnown(body, Move.class).delay(TimerParser.Limits.of(settings).maxDelayMillis());
            IdempotencyKey idempotencyKey = idempotencyKey(body);
            calls.check(idempotencyKey, () -> switches.require(Switch.TIMERS_SCHEDULE));
            return Response.ok(commit(idempotencyKey, List.of(key), () -> TimerResponse.of(service.move(caller.get(), key, delay)))).build();
        } catch (Refusal refusal) {
            return ErrorResponse.response(refusal.code(), Error.of(refusal));
        }
    }

    /** Cancels a timer. */
    @DELETE
    @Audited(onRequest = true)
    @Destructive
    @Path("/{queue}/{timerKey: .+}")
    @RequiredLevel(AccessLevel.READ_WRITE)
    @QueueFrom(Source.CODE)
    public TimerResponse cancel(@Context UriInfo uri, @QueryParam("txn") String txn) {
        TimerKey key = permitted(Right.OPERATE, uri);
        List<Timer> cancel = List.of(new Timer.Cancel(key.queue(), key.timerKey(), txn));
        return commit(idempotencyKey(null), List.of(key), () -> TimerResponse.of(service.apply(caller.get(), cancel, null).get(0)));
    }

    /** Reads a timer. */
    @GET
    @Path("/{queue}/{timerKey: .+}")
    @QueueFrom(Source.CODE)
    public Response get(@Context UriInfo uri) {
        TimerKey key = permitted(Right.READ, uri);
        UUID tenant = caller.get().tenant();
        return Response.ok(transactions.call(() -> repository.find(tenant, key))
            .<Object>map(timer -> new Found(true, timer.row(), timer.payload(), timer.headers()))
            .orElseGet(() -> new Missing(false, key.queue(), key.timerKey()))).build();
    }

    /** Lists the timers of a queue. */
    @GET
    @Path("/{queue}")
    @QueueFrom(Source.CODE)
    public Response list(@Context UriInfo uri, @QueryParam("after") String after, @QueryParam("limit") String limit) {
        String queue = permitted(Right.READ, uri).queue();
        String start = after == null ? "" : after;
        if (start.indexOf('\0') >= 0) {
            throw new Refusal(ErrorCode.BAD_REQUEST, "after holds a NUL");
        }
        int rows = limit(limit);
        UUID tenant = caller.get().tenant();
        return Response.ok(Page.of(transactions.call(() -> repository.list(tenant, queue, start, rows + 1)), rows)).build();
    }

    private TimerKey permitted(Right right, UriInfo uri) {
        TimerKey key = key(uri.getRequestUri());
        caller.rights().require(right, key.queue());
        return key;
    }

    static int limit(String limit) {
        if (limit == null || limit.isEmpty()) {
            return DEFAULT_PAGE;
        }
        try {
            return (int) Math.max(1, Math.min(Long.parseLong(limit), MAX_PAGE));
        } catch (NumberFormatException notANumber) {
            throw new Refusal(ErrorCode.BAD_REQUEST, "limit must be an integer");
        }
    }

    /**
     * The names in a path: the first segment is the queue, everything behind it the key. The path is split before it is decoded.
     *
     * @throws Refusal bad_request if a name is wrongly encoded
     */
    static TimerKey key(URI request) {
        String path = request.getRawPath();
        String names = path.substring(path.indexOf(ROUTE) + ROUTE.length());
        int slash = names.indexOf('/');
        return slash < 0 ? new TimerKey(Names.ofSegment(names), "")
            : new TimerKey(Names.ofSegment(names.substring(0, slash)), Names.ofSegment(names.substring(slash + 1)));
    }
}
