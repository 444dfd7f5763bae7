package dev.lockstep.spring.internal.startup;

import dev.lockstep.client.CallFailedException;
import dev.lockstep.client.LockstepClient;
import dev.lockstep.client.Recurrence;
import dev.lockstep.client.ScheduleState;
import dev.lockstep.spring.LockstepListener;
import dev.lockstep.spring.internal.ApplicationBeans;
import dev.lockstep.spring.internal.AttributeResolver;
import dev.lockstep.spring.internal.SettingChecks;
import dev.lockstep.step.Json;
import dev.lockstep.step.Push;
import dev.lockstep.worker.spi.Scheduled;
import java.net.HttpURLConnection;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.NullMarked;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.env.Environment;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;

/**
 * The schedules of the beans with {@link Scheduled}. Two headers of their messages say who has declared them. The server decides whose
 * definition counts, and a lease keeps other versions of the application from deleting a schedule while this instance runs.
 */
@NullMarked
final class DeclaredSchedules {
    private static final Log LOG = LogFactory.getLog(DeclaredSchedules.class);
    private static final String APPLICATION = "lockstep.application";
    private static final String DECLARATION = "lockstep.declaration";

    private final LockstepClient client;
    private final ApplicationBeans beans;
    private final AttributeResolver attributes;
    private final Environment environment;
    private final Map<String, Schedule> schedules = new LinkedHashMap<>();
    private final Map<String, Class<?>> disabled = new HashMap<>();
    /** Maps each declared name to the name on the server. */
    private final Map<String, String> leased = new HashMap<>();
    private final UUID instance = UUID.randomUUID();
    private boolean mayHaveFormer = true;

    private record Schedule(Class<?> type, Recurrence when, Push message) {
    }

    DeclaredSchedules(LockstepClient client, ApplicationBeans beans, Environment environment) {
        this.client = client;
        this.beans = beans;
        this.attributes = new AttributeResolver(beans.factory());
        this.environment = environment;
    }

    /** Adds the schedule of a bean's class, if it has one. */
    void add(Class<?> type) {
        Scheduled declared = AnnotatedElementUtils.findMergedAnnotation(type, Scheduled.class);
        if (declared == null) {
            return;
        }
        SettingChecks.checkSchedule(type, environment);
        try {
            String given = text(type, "name", declared.name());
            String name = given.isEmpty() ? type.getName() : given;
            if (text(type, "cron", declared.cron()).equals(ScheduledTaskRegistrar.CRON_DISABLED)) {
                disabled.put(name, type);
                return;
            }
            Collection<LockstepListener> listeners = ApplicationBeans.listenersOf(type).values();
            Assert.isTrue(listeners.size() == 1, "the class needs exactly one @LockstepListener, which gets the runs");
            LockstepListener listener = listeners.iterator().next();
            Push message = Push.to(attributes.resolve(listener.queue()), new Json(text(type, "payload", declared.payload())))
                .partition(text(type, "partition", declared.partition()))
                .headers(application().map(owner -> Map.of(APPLICATION, owner, DECLARATION, declaration(type))).orElse(Map.of()));
            Assert.isNull(schedules.put(name, new Schedule(type, when(type, declared, attributes.resolve(listener.group())), message)),
                "another schedule has its name");
        } catch (IllegalArgumentException | DateTimeException e) {
            throw refusal(type, e);
        }
    }

    private Recurrence when(Class<?> type, Scheduled declared, String group) {
        String cron = text(type, "cron", declared.cron());
        long seconds = option(type, "everySeconds", Long.class, declared.everySeconds());
        Assert.isTrue(cron.isEmpty() != (seconds == 0), "it needs either cron or everySeconds");
        ZoneId zone = ZoneId.of(text(type, "timeZone", declared.timeZone()));
        Recurrence when = (cron.isEmpty() ? Recurrence.everySeconds(seconds) : Recurrence.cron(cron, zone))
            .missed(option(type, "missed", Integer.class, declared.missed()));
        return option(type, "overlap", Boolean.class, declared.overlap()) ? when : when.withoutOverlap(group);
    }

    private String text(Class<?> type, String name, String annotated) {
        return attributes.resolve(option(type, name, String.class, annotated));
    }

    /** A property overrides each value, under the same name as in the server. */
    private <T> T option(Class<?> type, String name, Class<T> kind, T annotated) {
        return environment.getProperty(type.getName() + "/Scheduled/" + name, kind, annotated);
    }

    private static IllegalStateException refusal(Class<?> type, RuntimeException reason) {
        return new IllegalStateException("the @Scheduled of " + type.getName() + " is refused: " + reason.getMessage(), reason);
    }

    boolean isEmpty() {
        return schedules.isEmpty();
    }

    synchronized boolean holds(String storedName) {
        return leased.containsValue(storedName);
    }

    synchronized void declare() {
        List<ScheduleState> paused = pausedFormer();
        schedules.forEach((name, schedule) -> {
            try {
                declare(name, schedule, paused.stream().filter(former -> former.message().queue().equals(schedule.message().queue()))
                    .map(ScheduleState::name).toList());
            } catch (CallFailedException e) {
                throw refusal(schedule.type(), e);
            }
        });
    }

    /** The paused schedules that have left the code. The server hands the pause on if one of them was only renamed. */
    private List<ScheduleState> pausedFormer() {
        try {
            return schedules.isEmpty() || application().isEmpty() ? List.of()
                : client.schedules().stream().filter(stored -> stored.paused() && isFormer(stored) && !isDisabled(stored)).toList();
        } catch (RuntimeException e) {
            if (e instanceof CallFailedException failed && failed.status() == HttpURLConnection.HTTP_UNAVAILABLE) {
                throw new IllegalStateException("the schedules cannot be read: " + e.getMessage(), e);
            }
            // a token may allow a declaration but not the list
            LOG.debug("The schedules cannot be read", e);
            return List.of();
        }
    }

    private void declare(String name, Schedule schedule, List<String> former) {
        // a test's mock of the client returns null
        Optional.ofNullable(client.declareSchedule(name, schedule.when(), schedule.message(), instance, former))
            .ifPresent(stored -> leased.put(name, stored.name()));
    }

    /** Renews the leases, and deletes the schedules of other versions. Returns false when there will be nothing more to do. */
    synchronized boolean maintain() {
        schedules.forEach(this::renew);
        mayHaveFormer = mayHaveFormer && !deleteFormer();
        return mayHaveFormer || !schedules.isEmpty();
    }

    private void renew(String name, Schedule schedule) {
        try {
            leased.put(name, client.renewSchedule(name, schedule.when(), schedule.message(), instance).name());
        } catch (RuntimeException e) {
            // the server is down, which the health indicator reports
            LOG.debug("The schedule " + name + " cannot be renewed", e);
        }
    }

    synchronized void release() {
        try {
            leased.values().forEach(name -> client.leaseSchedule(name, instance, Duration.ZERO));
        } catch (RuntimeException e) {
            LOG.debug("The leases of schedules are left to expire", e);
        }
        leased.clear();
        schedules.clear();
        mayHaveFormer = false;
    }

    /** Returns false if it must be tried again, because another instance still declares such a schedule or the server is down. */
    private boolean deleteFormer() {
        try {
            boolean isDone = true;
            for (ScheduleState stored : application().isEmpty() ? List.<ScheduleState>of() : client.schedules()) {
                if (isFormer(stored)) {
                    // the instances that run a disabled schedule would create it again without its pause
                    boolean isDeleted = !(stored.paused() && isDisabled(stored)) && client.deleteScheduleUnlessLeased(stored.name());
                    isDone &= isDeleted;
                    if (isDeleted) {
                        LOG.info("The schedule " + stored.name() + " is deleted, because no instance declares it any more");
                    }
                }
            }
            return isDone;
        } catch (RuntimeException e) {
            // an application that only pushes needs neither a running server nor a token
            if (schedules.isEmpty() || Thread.currentThread().isInterrupted()) {
                LOG.debug("The schedules cannot be read", e);
            } else {
                LOG.warn("Schedules that the application does not declare any more cannot be deleted", e);
            }
            return e instanceof CallFailedException failed && failed.status() / 100 == 4;
        }
    }

    /** A bean that is only switched off here, as by a profile, may belong to an instance that is down at the moment. */
    private boolean isFormer(ScheduleState stored) {
        Map<String, String> headers = stored.message().headers();
        return application().orElseThrow().equals(headers.get(APPLICATION)) && !schedules.containsKey(stored.name())
            && !leased.containsValue(stored.name()) && (isDisabled(stored) || !isInTheCode(headers.getOrDefault(DECLARATION, "")));
    }

    /** If another application had taken the schedule's name, the server has appended {@code @} and this application's name. */
    private boolean isDisabled(ScheduleState stored) {
        String declaration = stored.message().headers().getOrDefault(DECLARATION, "");
        return disabled.containsKey(stored.name()) || disabled.entrySet().stream()
            .anyMatch(one -> stored.name().startsWith(one.getKey() + "@") && declaration(one.getValue()).equals(declaration));
    }

    private boolean isInTheCode(String declaration) {
        try {
            return declaration(ClassUtils.forName(declaration.split(" ", 2)[0], beans.factory().getBeanClassLoader())).equals(declaration);
        } catch (ClassNotFoundException gone) {
            return false;
        }
    }

    private static String declaration(Class<?> type) {
        Scheduled declared = AnnotatedElementUtils.findMergedAnnotation(type, Scheduled.class);
        return declared == null ? "" : (type.getName() + " " + declared.name()).strip();
    }

    private Optional<String> application() {
        return Optional.ofNullable(environment.getProperty("spring.application.name")).or(() -> beans.packages().stream().findFirst());
    }
}
