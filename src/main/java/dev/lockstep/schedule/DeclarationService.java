package dev.lockstep.schedule;

import dev.lockstep.platform.Names;
import dev.lockstep.platform.input.Existence;
import dev.lockstep.platform.security.CallRights;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.platform.security.Right;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps the schedules that the code of applications declares, in the server and outside it. A start saves its definition. A renewal saves
 * it only if the schedule is missing, or if all instances that had the stored one have gone.
 */
@Stateless
@TransactionAttribute(TransactionAttributeType.REQUIRED)
@NullMarked
public class DeclarationService {
    /** An instance declares its schedules this often. */
    static final Duration RENEWAL = Duration.ofSeconds(15);
    /** If an instance is silent for this long, others may replace its definition. Keep this plus {@link #RENEWAL} below a minute. */
    private static final Duration PRESENCE = Duration.ofSeconds(40);
    /** If an instance is silent for this long, other versions may delete its schedule. */
    private static final Duration LEASE = Duration.ofMinutes(5);

    /** @param schedule the stored schedule, whose name may differ from the declared one */
    public record Declared(Schedule schedule, List<String> warnings) {
    }

    /** @param hasFormerLeft whether other nodes still lease schedules of a deployment's other versions */
    public record Renewal(boolean hasFormerLeft, List<Declared> declared) {
    }

    @Inject
    private ScheduleRepository schedules;
    @Inject
    private ScheduleService service;

    /**
     * Leases a schedule for an instance, and saves its definition if that is due.
     *
     * @param formerNames the schedules that the instance's code no longer declares
     */
    public Declared declare(Caller caller, CallRights rights, Declaration declaration, Collection<String> formerNames) {
        return declareReplacing(caller, rights, declaration,
            formerNames.stream().distinct().flatMap(name -> schedules.find(caller.tenant(), name).stream()).toList());
    }

    private Declared declareReplacing(Caller caller, CallRights rights, Declaration declaration, List<Schedule> former) {
        ScheduleDefinition definition = declaration.definition();
        rights.require(Right.OPERATE, definition.message().queue());
        Instant now = schedules.now();
        String name = chooseName(caller.tenant(), rights, declaration, now);
        Optional<Schedule> stored = schedules.lock(caller.tenant(), name);
        stored.ifPresent(found -> rights.requireStored(Right.OPERATE, found.queueName(), "schedule"));

        List<String> warnings = new ArrayList<>(warning(caller.tenant(), declaration, name, stored, now).stream().toList());
        Schedule schedule = stored.filter(found -> !replaces(declaration, found, now))
            .orElseGet(() -> save(caller, rights, declaration, name));
        if (stored.isEmpty() && declaration.isStart() && definition.paused() == null) {
            inheritPause(declaration, schedule, former, now).ifPresent(warnings::add);
        }
        if (!name.equals(definition.name())) {
            schedule.declareAs(definition.name());
        }
        schedule.lease(declaration.instance(), LEASE, now);
        if (schedule.has(definition)) {
            schedule.noteDeclarer(declaration.instance(), PRESENCE, now);
        }
        return new Declared(schedule, warnings);
    }

    /** Renaming a class must not end an operator's pause. Returns the warning if the new schedule is paused. */
    private static Optional<String> inheritPause(Declaration declaration, Schedule created, List<Schedule> former, Instant now) {
        List<Schedule> paused = former.stream().filter(Schedule::isPaused).filter(declaration::mayReplace).toList();
        if (paused.size() != 1) {
            return Optional.empty();
        }
        created.pause(true, now);
        return Optional.of("The schedule " + created.name() + " begins paused, because it replaces the paused schedule "
            + paused.getFirst().name() + " of the same queue, partition and group. Resume it if it is another job");
    }

    private static boolean replaces(Declaration declaration, Schedule stored, Instant now) {
        if (declaration.isStart()) {
            return true;
        }
        if (declaration.isAnotherJobThan(stored)) {
            return !stored.isLeasedBeside(declaration.instance(), now);
        }
        // after an outage, the instances that have the stored definition get one round to come back
        boolean isBackFromOutage = !stored.isLeasedBy(declaration.instance(), now.plus(LEASE).minus(PRESENCE));
        return !stored.has(declaration.definition()) && stored.hasLostItsDeclarers(now) && !isBackFromOutage;
    }

    private Schedule save(Caller caller, CallRights rights, Declaration declaration, String name) {
        ScheduleDefinition named = declaration.definition().named(name);
        String deployment = declaration.deployment();
        return deployment == null ? service.put(caller, rights, named, Existence.ANY)
            : service.save(caller, rights, named, deployment, Existence.ANY);
    }

    /** Returns the declared name, unless another running application has a job of that name. A renamed schedule keeps its new name. */
    private String chooseName(UUID tenant, CallRights rights, Declaration declaration, Instant now) {
        String declared = declaration.definition().name();
        Optional<Schedule> first = schedules.lock(tenant, declared);
        List<Schedule> others = schedules.declaredAs(tenant, declared);
        Optional<Schedule> own = others.stream().filter(declaration::hasApplicationOf).findFirst()
            .or(() -> others.stream().filter(declaration::hasQueueOf).findFirst());
        if (own.isPresent() && first.filter(declaration::hasApplicationOf).filter(declaration::hasQueueOf).isPresent()) {
            // an older version of the application knows only the declared name, and the job must not run twice
            rights.requireStored(Right.OPERATE, own.get().queueName(), "schedule");
            first.get().pause(first.get().isPaused() || own.get().isPaused(), now);
            schedules.remove(own.get());
            return declared;
        }
        if (own.isPresent()) {
            return own.get().name();
        }
        if (first.filter(declaration::isAnotherJobThan).filter(stored -> stored.isLeasedBeside(declaration.instance(), now)).isPresent()
                && service.hasRoom(tenant)) {
            first.get().lease(declaration.instance(), Duration.ZERO, now);
            return freeName(tenant, declared + "@" + declaration.application().orElseThrow());
        }
        return declared;
    }

    private String freeName(UUID tenant, String wanted) {
        boolean fits = wanted.getBytes(StandardCharsets.UTF_8).length <= Names.BUDGET_BYTES && schedules.find(tenant, wanted).isEmpty();
        return fits ? wanted : UUID.randomUUID().toString();
    }

    private Optional<String> warning(UUID tenant, Declaration declaration, String name, Optional<Schedule> stored, Instant now) {
        String declared = declaration.definition().name();
        if (!name.equals(declared) && (declaration.isStart() || stored.isEmpty())) {
            return schedules.find(tenant, declared).map(other -> "The schedule " + declared + " is stored as " + name + ", because another"
                + " application with another queue has declared that name too. Both run. If that application is gone, or was an earlier"
                + " version of this one, remove its schedule with " + AbandonedSchedule.deleteRequestFor(declared));
        }
        if (stored.isEmpty() && !declaration.isStart()) {
            return Optional.of("The schedule " + name + " was deleted, and is created again because a running instance declares it");
        }
        return stored.filter(found -> declaration.isAnotherJobThan(found) && replaces(declaration, found, now))
            .map(found -> "The schedule " + name + " belonged to an application with another name and queue, and is taken over"
                + (found.isPaused() ? " with its pause" : "") + ". If that application is still in use, give one of the two another name");
    }

    /** Deletes the schedules of a deployment's other versions, unless other nodes lease them. Returns whether any such are left. */
    public boolean deleteFormer(String deployment, Collection<String> currentNames, UUID instance) {
        List<Schedule> former = lockFormer(deployment, currentNames);
        Instant now = schedules.now();
        former.forEach(schedule -> schedule.lease(instance, Duration.ZERO, now));
        former.stream().filter(schedule -> !schedule.isLeased(now)).forEach(schedules::remove);
        return former.stream().anyMatch(schedule -> schedule.isLeased(now));
    }

    /** Whether a schedule that the deployment no longer declares is paused. */
    public boolean hasPausedFormer(String deployment, Collection<String> currentNames) {
        return lockFormer(deployment, currentNames).stream().anyMatch(Schedule::isPaused);
    }

    /** Deletes the former schedules and declares the current ones in one transaction, so that no pause is lost in between. */
    public Renewal replaceFormer(String deployment, List<Declaration> declarations, UUID instance) {
        List<String> names = declarations.stream().map(declaration -> declaration.definition().name()).toList();
        List<Schedule> former = lockFormer(deployment, names);
        return new Renewal(deleteFormer(deployment, names, instance),
            declarations.stream().map(one -> declareReplacing(Caller.ANONYMOUS, CallRights.UNRESTRICTED, one, former)).toList());
    }

    private List<Schedule> lockFormer(String deployment, Collection<String> currentNames) {
        return schedules.declaredBy(deployment).stream().filter(schedule -> !currentNames.contains(schedule.declaredName())).toList();
    }

    /** Ends the leases of a deployment's instance. The schedules go on running. */
    public void release(Collection<String> names, UUID instance) {
        Instant now = schedules.now();
        names.stream().sorted().forEach(name ->
            schedules.lock(Caller.ANONYMOUS.tenant(), name).ifPresent(schedule -> schedule.lease(instance, Duration.ZERO, now)));
    }
}
