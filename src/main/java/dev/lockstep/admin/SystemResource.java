package dev.lockstep.admin;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.lockstep.append.BufferedMessageJob;
import dev.lockstep.append.BufferedMessageService;
import dev.lockstep.platform.audit.Audited;
import dev.lockstep.platform.input.Destructive;
import dev.lockstep.platform.json.RequestReader;
import dev.lockstep.platform.maintenance.Switch;
import dev.lockstep.platform.maintenance.Switches;
import dev.lockstep.platform.security.AccessLevel;
import dev.lockstep.platform.security.CurrentCaller;
import dev.lockstep.platform.security.QueueFrom;
import dev.lockstep.platform.security.QueueFrom.Source;
import dev.lockstep.platform.security.RequiredLevel;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.validation.constraints.AssertTrue;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.EnumMap;
import java.util.Map;

/**
 * {@code /api/v1/system}: maintenance modes and pauses, for all nodes and all tenants (contract section H). Only the default tenant may
 * change them.
 */
@Path("/api/v1/system")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@RequiredLevel(AccessLevel.ADMIN)
@QueueFrom(Source.NOWHERE)
public class SystemResource {
    @Inject
    private Switches switches;
    @Inject
    private BufferedMessageService buffered;
    @Inject
    private BufferedMessageJob storing;
    @Inject
    private RequestReader requests;
    @Inject
    private CurrentCaller caller;

    /** Turns a maintenance mode on or off. */
    record ModeChange(@NotNull(message = "enabled (boolean) is required") Boolean enabled) {
    }

    /** Pauses (false) or resumes (true); null leaves a switch as it is. */
    record PauseChange(Boolean kv, Boolean timersSchedule, Boolean timersFire) {
        @AssertTrue(message = "at least one of kv, timersSchedule, timersFire (boolean) is required")
        boolean isNotEmpty() {
            return !switches().isEmpty();
        }

        Map<Switch, Boolean> switches() {
            Map<Switch, Boolean> named = new EnumMap<>(Switch.class);
            named.put(Switch.KV, kv);
            named.put(Switch.TIMERS_SCHEDULE, timersSchedule);
            named.put(Switch.TIMERS_FIRE, timersFire);
            named.values().removeIf(isOn -> isOn == null);
            return named;
        }
    }

    /**
     * The maintenance modes.
     *
     * @param bufferedMessages pushed in maintenance mode and not stored yet
     * @param bufferHealthy false while some of them cannot be stored
     * @param popMaintenanceMode absent in the response to a change
     * @param mirrored true in the response to a change, which applies to all nodes; otherwise absent
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Maintenance(boolean maintenanceMode, long bufferedMessages, boolean bufferHealthy, Boolean popMaintenanceMode,
                              Boolean mirrored) {
    }

    /** @param mirrored true in the response to a change, otherwise absent */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record PopMaintenance(boolean popMaintenanceMode, Boolean mirrored) {
    }

    /** Whether steps are recorded from now on. */
    public record StepRecording(boolean recorded) {
    }

    /** What is not paused. Lockstep has no quotas: their fields are there for clients that read them. */
    public record Pauses(boolean kvEnabled, boolean timersScheduleEnabled, boolean timersFireEnabled, long quotaTenants, Long quotaAgeMs,
                         long quotaHot) {
        static Pauses of(Map<Switch, Boolean> switches) {
            return new Pauses(switches.get(Switch.KV), switches.get(Switch.TIMERS_SCHEDULE), switches.get(Switch.TIMERS_FIRE), 0, null, 0);
        }
    }

    @GET
    @Path("maintenance")
    public Maintenance maintenance() {
        Map<Switch, Boolean> all = switches.refresh();
        return new Maintenance(all.get(Switch.PUSH_MAINTENANCE), buffered.count(), storing.isHealthy(),
            all.get(Switch.POP_MAINTENANCE), null);
    }

    @POST
    @Audited
    @Destructive
    @Path("maintenance")
    public Maintenance setMaintenance(byte[] body) {
        caller.get().requireOperator();
        boolean enabled = requests.read(body, ModeChange.class).enabled();
        switches.set(Map.of(Switch.PUSH_MAINTENANCE, enabled));
        return new Maintenance(enabled, buffered.count(), storing.isHealthy(), null, true);
    }

    @GET
    @Path("maintenance/pop")
    public PopMaintenance popMaintenance() {
        return new PopMaintenance(switches.refresh().get(Switch.POP_MAINTENANCE), null);
    }

    @POST
    @Audited
    @Destructive
    @Path("maintenance/pop")
    public PopMaintenance setPopMaintenance(byte[] body) {
        caller.get().requireOperator();
        boolean enabled = requests.read(body, ModeChange.class).enabled();
        switches.set(Map.of(Switch.POP_MAINTENANCE, enabled));
        return new PopMaintenance(enabled, true);
    }

    @GET
    @Path("kv-timers")
    public Pauses pauses() {
        return Pauses.of(switches.refresh());
    }

    /** Sets the switches that the body names. */
    @POST
    @Audited
    @Destructive
    @Path("kv-timers")
    public Pauses setPauses(byte[] body) {
        caller.get().requireOperator();
        return Pauses.of(switches.set(requests.read(body, PauseChange.class).switches()));
    }

    /** Starts or ends the recording of steps. */
    @POST
    @Audited
    @Destructive
    @Path("steps")
    public StepRecording recordSteps(byte[] body) {
        caller.get().requireOperator();
        boolean enabled = requests.read(body, ModeChange.class).enabled();
        switches.set(Map.of(Switch.RECORD_STEPS, enabled));
        return new StepRecording(enabled);
    }
}
