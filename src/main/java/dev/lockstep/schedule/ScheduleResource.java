package dev.lockstep.schedule;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.lockstep.platform.Names;
import dev.lockstep.platform.audit.Audited;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.input.Booleans;
import dev.lockstep.platform.input.Destructive;
import dev.lockstep.platform.input.Existence;
import dev.lockstep.platform.input.Warnings;
import dev.lockstep.platform.json.RequestReader;
import dev.lockstep.platform.rest.Parameters;
import dev.lockstep.platform.security.AccessLevel;
import dev.lockstep.platform.security.CurrentCaller;
import dev.lockstep.platform.security.QueueFrom;
import dev.lockstep.platform.security.QueueFrom.Source;
import dev.lockstep.platform.security.RequiredLevel;
import dev.lockstep.platform.security.Right;
import dev.lockstep.push.PushResponses.ItemResponse;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.Encoded;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

/** {@code /api/v1/schedules}: messages that are pushed again and again. */
@Path("/api/v1/schedules")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@RequiredLevel(AccessLevel.READ_ONLY)
public class ScheduleResource {
    /** With the longest payloads, a page of schedules is as large as the response of a pop. */
    private static final int MAX_PAGE = 100;
    private static final int MAX_LEASE_SECONDS = 3600;

    @Inject
    private ScheduleService service;
    @Inject
    private DeclarationService declarations;
    @Inject
    private ScheduleRepository repository;
    @Inject
    private AbandonedScheduleRepository abandoned;
    @Inject
    private CurrentCaller caller;
    @Inject
    private Transactions transactions;
    @Inject
    private RequestReader requests;

    /**
     * A page of schedules, in byte order of their names.
     *
     * @param next what the next page sends as {@code after}; null if none follow
     * @param abandoned of all pages
     */
    public record SchedulePage(List<ScheduleView> schedules, String next,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<AbandonedSchedule> abandoned) {
    }

    public record LeaseBody(UUID instance, Long seconds) {
    }

    public record Deleted(boolean success, String name) {
    }

    @GET
    @QueueFrom(Source.NOWHERE)
    public SchedulePage list(@QueryParam("after") String after, @QueryParam("limit") String limit) {
        String start = Parameters.name(after);
        int rows = (int) Math.max(1, Math.min(Parameters.number("limit", limit, MAX_PAGE), MAX_PAGE));
        return transactions.call(() -> {
            List<Schedule> found = repository.list(caller.get().tenant(), start == null ? "" : start, rows + 1);
            return new SchedulePage(found.stream().limit(rows).map(Schedule::view).toList(),
                found.size() > rows ? found.get(rows - 1).name() : null, abandoned.of(caller.get().tenant()));
        });
    }

    @GET
    @Path("{name: [^/]+}")
    @QueueFrom(Source.CODE)
    public ScheduleView get(@Encoded @PathParam("name") String name) {
        Schedule found = transactions.call(() -> repository.find(caller.get().tenant(), Names.ofSegment(name))).orElseThrow(Schedule::notFound);
        caller.rights().requireStored(Right.READ, found.queueName(), "schedule");
        return found.view();
    }

    /** Creates a schedule unless {@code updateOnly} is true, or replaces it unless {@code replace} is false. */
    @PUT
    @Audited
    @Path("{name: [^/]+}")
    @RequiredLevel(AccessLevel.READ_WRITE)
    @QueueFrom(Source.CODE)
    public ScheduleView put(@Encoded @PathParam("name") String name, @QueryParam("replace") String replace,
            @QueryParam("updateOnly") String updateOnly, byte[] body) {
        ScheduleDefinition definition = ScheduleDefinition.parse(Names.ofSegment(name), body);
        Existence expected = Existence.of(!Booleans.read("replace", replace, true), updateOnly);
        return transactions.retry(() -> service.put(caller.get(), caller.rights(), definition, expected)).view();
    }

    @DELETE
    @Audited
    @Destructive
    @Path("{name: [^/]+}")
    @RequiredLevel(AccessLevel.READ_WRITE)
    @QueueFrom(Source.CODE)
    public Deleted delete(@Encoded @PathParam("name") String name, @QueryParam("unlessLeased") String unlessLeased) {
        boolean keepsLeased = Booleans.read("unlessLeased", unlessLeased, false);
        String decoded = Names.ofSegment(name);
        transactions.retry(() -> {
            service.delete(caller.get(), caller.rights(), decoded, keepsLeased);
            return null;
        });
        return new Deleted(true, decoded);
    }

    /** Saves the schedule that an instance of an application declares at its start. */
    @PUT
    @Audited
    @Path("{name: [^/]+}/declaration")
    @RequiredLevel(AccessLevel.READ_WRITE)
    @QueueFrom(Source.CODE)
    public ScheduleView declare(@Encoded @PathParam("name") String name, @QueryParam("instance") String instance,
            @QueryParam("former") List<String> former, byte[] body) {
        return declare(new Declaration(ScheduleDefinition.parse(Names.ofSegment(name), body), null, instanceOf(instance), true),
            former.stream().map(Parameters::name).filter(Objects::nonNull).toList());
    }

    /** Renews that declaration. Not audited: each instance calls it periodically. */
    @POST
    @Path("{name: [^/]+}/declaration")
    @RequiredLevel(AccessLevel.READ_WRITE)
    @QueueFrom(Source.CODE)
    public ScheduleView renew(@Encoded @PathParam("name") String name, @QueryParam("instance") String instance, byte[] body) {
        return declare(new Declaration(ScheduleDefinition.parse(Names.ofSegment(name), body), null, instanceOf(instance), false), List.of());
    }

    private ScheduleView declare(Declaration declaration, List<String> former) {
        DeclarationService.Declared declared = transactions.retry(() -> declarations.declare(caller.get(), caller.rights(), declaration, former));
        declared.warnings().forEach(Warnings::add);
        return declared.schedule().view();
    }

    private static UUID instanceOf(String parameter) {
        try {
            return UUID.fromString(String.valueOf(parameter));
        } catch (IllegalArgumentException e) {
            throw new Refusal(ErrorCode.BAD_REQUEST, "instance must be a UUID");
        }
    }

    /** Not audited: each instance of an application calls it periodically. */
    @POST
    @Path("{name: [^/]+}/lease")
    @RequiredLevel(AccessLevel.READ_WRITE)
    @QueueFrom(Source.CODE)
    public void lease(@Encoded @PathParam("name") String name, byte[] body) {
        LeaseBody lease = requests.readKnown(body, LeaseBody.class);
        if (lease.instance() == null || lease.seconds() == null || lease.seconds() < 0 || lease.seconds() > MAX_LEASE_SECONDS) {
            throw new Refusal(ErrorCode.BAD_REQUEST, "instance must be a UUID, and seconds 0 to " + MAX_LEASE_SECONDS);
        }
        transactions.retry(() -> {
            service.lease(caller.get(), caller.rights(), Names.ofSegment(name), lease.instance(), Duration.ofSeconds(lease.seconds()));
            return null;
        });
    }

    @POST
    @Audited
    @Destructive
    @Path("{name: [^/]+}/pause")
    @RequiredLevel(AccessLevel.READ_WRITE)
    @QueueFrom(Source.CODE)
    public ScheduleView pause(@Encoded @PathParam("name") String name) {
        return transactions.retry(() -> service.pause(caller.get(), caller.rights(), Names.ofSegment(name), true)).view();
    }

    @POST
    @Audited
    @Destructive
    @Path("{name: [^/]+}/resume")
    @RequiredLevel(AccessLevel.READ_WRITE)
    @QueueFrom(Source.CODE)
    public ScheduleView resume(@Encoded @PathParam("name") String name) {
        return transactions.retry(() -> service.pause(caller.get(), caller.rights(), Names.ofSegment(name), false)).view();
    }

    /** Pushes the message now, also while the schedule is paused. Its next run stays as it is. */
    @POST
    @Audited
    @Destructive
    @Path("{name: [^/]+}/run")
    @RequiredLevel(AccessLevel.READ_WRITE)
    @QueueFrom(Source.CODE)
    public ItemResponse run(@Encoded @PathParam("name") String name) {
        return transactions.retry(() -> service.runNow(caller.get(), caller.rights(), Names.ofSegment(name)));
    }
}
