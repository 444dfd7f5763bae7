package dev.lockstep.schedule;

import dev.lockstep.message.MessageHeaders;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.json.WireTime;
import dev.lockstep.step.Json;
import dev.lockstep.step.Push;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.Table;
import java.io.Serializable;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** A schedule of a tenant. */
@Entity
@Table(name = "schedule", schema = "lockstep")
@IdClass(Schedule.Key.class)
public class Schedule {
    private static final int SHOWN_RUNS = 10;
    private static final String APPLICATION_HEADER = "lockstep.application";

    @Id
    private UUID tenant;
    @Id
    private String name;
    private String cron;
    private Long everySeconds;
    private String timeZone;
    private Instant runsFrom;
    private Instant runsUntil;
    private String queueName;
    private String partitionName;
    private String payload;
    private String headers;
    private boolean overlap;
    private String consumerGroup;
    private int missed;
    private boolean paused;
    private String producerSub;
    /** The deployment whose code declares the schedule; null for one of the HTTP interface. */
    private String declaredBy;
    private String leases;
    /** The running instances whose code has this definition, as leases; null if it was saved through the HTTP API. */
    private String declarers;
    /** The name in the code, if the schedule is stored under another because that name was taken; otherwise null. */
    private String declaredName;
    /** Null while it is paused, and after its last run. */
    private Instant nextRunAt;
    /** When to try the next run: later than {@code nextRunAt} after a failure. */
    private Instant dueAt;
    private Instant lastRunAt;
    private String lastTransactionId;
    private int attempts;
    private String lastError;
    private Instant createdAt;
    private Instant updatedAt;

    protected Schedule() {
    }

    Schedule(UUID tenant, String name, Instant now) {
        this.tenant = tenant;
        this.name = name;
        this.createdAt = now;
    }

    /** Changes everything that the definition says. The next run stays as it is, unless the timing changes or the schedule was paused. */
    void define(ScheduleDefinition definition, String producer, String deployment, Instant now) {
        Timing timing = definition.timing();
        boolean isRunning = definition.paused() == null ? !paused : !definition.paused();
        boolean keepsRun = isRunning && !paused && timeZone != null && timing.equals(timing());
        declarers = has(definition) ? declarers : null;
        cron = timing.cron();
        everySeconds = timing.everySeconds();
        timeZone = timing.zone().getId();
        runsFrom = timing.from();
        runsUntil = timing.until();
        queueName = definition.message().queue();
        partitionName = definition.message().partition();
        payload = definition.message().payload().text();
        headers = MessageHeaders.text(definition.message().headers());
        overlap = definition.overlap();
        consumerGroup = definition.consumerGroup();
        missed = definition.missed();
        paused = !isRunning;
        producerSub = producer;
        declaredBy = deployment == null ? declaredBy : deployment;
        updatedAt = now;
        if (!keepsRun) {
            planAfter(now);
        }
    }

    /** Whether the definition would change nothing, apart from a pause. */
    boolean has(ScheduleDefinition definition) {
        Push message = definition.message();
        return timeZone != null && definition.timing().equals(timing()) && message.queue().equals(queueName)
            && message.partition().equals(partitionName) && message.payload().text().equals(payload)
            && message.headers().equals(MessageHeaders.ofText(headers)) && definition.overlap() == overlap
            && definition.consumerGroup().equals(consumerGroup) && definition.missed() == missed;
    }

    /** Whether it has this payload for this queue already, however the JSON is laid out. */
    boolean hasPayloadOf(Push message) {
        return message.queue().equals(queueName) && (message.payload().text().equals(payload) || isSameJson(message.payload()));
    }

    private boolean isSameJson(Json other) {
        try {
            return other.tree().equals(Json.checked(payload).tree());
        } catch (IllegalArgumentException beyondJackson) {
            return false;
        }
    }

    /** Stops the runs, or starts them again with the first one from now on. */
    void pause(boolean pauses, Instant now) {
        if (paused != pauses) {
            paused = pauses;
            updatedAt = now;
            planAfter(now);
        }
    }

    void lease(UUID instance, Duration duration, Instant now) {
        leases = new ScheduleLeases(leases).with(instance, duration, now).text();
        if (duration.isZero() && declarers != null) {
            noteDeclarer(instance, duration, now);
        }
    }

    boolean isLeasedBy(UUID instance, Instant when) {
        return new ScheduleLeases(leases).isActive(instance, when);
    }

    boolean isLeasedBeside(UUID instance, Instant now) {
        return new ScheduleLeases(leases).with(instance, Duration.ZERO, now).isAnyActive(now);
    }

    /** Records that the code of this instance has the stored definition. */
    void noteDeclarer(UUID instance, Duration duration, Instant now) {
        declarers = new ScheduleLeases(declarers).with(instance, duration, now).text();
    }

    /** Whether the definition came from code that no longer runs. */
    boolean hasLostItsDeclarers(Instant now) {
        return declarers != null && !new ScheduleLeases(declarers).isAnyActive(now);
    }

    void declareAs(String nameInCode) {
        declaredName = nameInCode;
    }

    String declaredName() {
        return declaredName == null ? name : declaredName;
    }

    Optional<String> application() {
        return applicationOf(MessageHeaders.ofText(headers), declaredBy);
    }

    /** An application outside the server gives its name in a header of the schedule's messages. */
    static Optional<String> applicationOf(Map<String, ?> headers, String deployment) {
        return Optional.ofNullable(headers.get(APPLICATION_HEADER)).map(Object::toString).or(() -> Optional.ofNullable(deployment));
    }

    boolean isPaused() {
        return paused;
    }

    /** Whether the code of an application has declared it. */
    boolean isDeclared() {
        return declaredBy != null || leases != null;
    }

    boolean isLeased(Instant now) {
        return new ScheduleLeases(leases).isAnyActive(now);
    }

    private void planAfter(Instant run) {
        nextRunAt = paused ? null : timing().next(run);
        dueAt = nextRunAt;
        attempts = 0;
    }

    private Timing timing() {
        return new Timing(cron, everySeconds, ZoneId.of(timeZone), runsFrom, runsUntil);
    }

    /** The run that comes now; null if all that are due are left out. Call it only if one is due. */
    Instant currentRun(Instant now) {
        return timing().current(nextRunAt, now, missed);
    }

    /** Goes on behind a run that pushes nothing. */
    void skip(Instant run) {
        planAfter(run);
    }

    /** The message of a run, after which the schedule goes on. */
    Push run(Instant run) {
        Push message = runNow(run);
        planAfter(run);
        return message;
    }

    /** The message of a run that is not planned. */
    Push runNow(Instant run) {
        lastRunAt = run;
        lastTransactionId = name + "@" + run;
        lastError = null;
        return new Push(queueName, partitionName, lastTransactionId, null, Json.checked(payload)).headers(MessageHeaders.ofText(headers));
    }

    /** Tries the current run again later. */
    void fail(String error, Instant retryAt) {
        attempts++;
        lastError = error;
        dueAt = retryAt;
    }

    boolean hasEnded() {
        return !paused && nextRunAt == null;
    }

    boolean isDue(Instant now) {
        return dueAt != null && !dueAt.isAfter(now);
    }

    String name() {
        return name;
    }

    UUID tenant() {
        return tenant;
    }

    String queueName() {
        return queueName;
    }

    String partitionName() {
        return partitionName;
    }

    String consumerGroup() {
        return consumerGroup;
    }

    String lastTransactionId() {
        return lastTransactionId;
    }

    String producerSub() {
        return producerSub;
    }

    int attempts() {
        return attempts;
    }

    /** Whether the current run depends on the message of the last one. */
    boolean waitsForLastMessage() {
        return !overlap && lastTransactionId != null;
    }

    /** The schedule in responses, with its next ten runs. */
    ScheduleView view() {
        Stream<Instant> runs = nextRunAt == null ? Stream.empty() : Stream.concat(Stream.of(nextRunAt), timing().after(nextRunAt));
        return new ScheduleView(name, cron, everySeconds, cron == null ? null : timeZone, queueName, partitionName, payload,
            WireTime.micros(runsFrom), WireTime.micros(runsUntil), overlap, consumerGroup, missed, paused,
            runs.limit(SHOWN_RUNS).map(WireTime::micros).toList(), WireTime.micros(lastRunAt), lastTransactionId, attempts, lastError, declaredBy,
            WireTime.micros(createdAt), WireTime.micros(updatedAt), timing().description(), WireTime.micros(leftOutSince()),
            isDeclared(), headers);
    }

    /** Call it only if the next run keeps failing, or the last message is not settled. Empty if no run was left out so far. */
    Optional<StalledSchedule> stalled() {
        return Optional.ofNullable(attempts > 0 ? nextRunAt : leftOutSince())
            .map(since -> new StalledSchedule(tenant, name, queueName, consumerGroup, since, attempts > 0 ? lastError : null));
    }

    /** The first run since the last message, and since the last change, that has passed without a push; null if there is none. */
    private Instant leftOutSince() {
        Instant first = timing().next(lastRunAt == null || lastRunAt.isBefore(updatedAt) ? updatedAt : lastRunAt);
        return first != null && nextRunAt != null && first.isBefore(nextRunAt) ? first : null;
    }

    /** The primary key. */
    public static class Key implements Serializable {
        private static final long serialVersionUID = 1;

        private UUID tenant;
        private String name;

        protected Key() {
        }

        Key(UUID tenant, String name) {
            this.tenant = tenant;
            this.name = name;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Key that && Objects.equals(tenant, that.tenant) && Objects.equals(name, that.name);
        }

        @Override
        public int hashCode() {
            return Objects.hash(tenant, name);
        }
    }

    static Refusal notFound() {
        return new Refusal(ErrorCode.NOT_FOUND, "Schedule not found");
    }
}
