package dev.lockstep.observe;

import dev.lockstep.observe.Figures.Group;
import dev.lockstep.observe.Figures.Queue;
import dev.lockstep.observe.Figures.Tenant;
import dev.lockstep.observe.StatisticsRepository.DeadLetterRow;
import dev.lockstep.observe.StatisticsRepository.GroupRow;
import dev.lockstep.observe.StatisticsRepository.TimerRow;
import dev.lockstep.platform.metrics.Metrics;
import dev.lockstep.platform.metrics.Metrics.GaugeRows;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.step.Ack;
import io.micrometer.core.instrument.MultiGauge.Row;
import io.micrometer.core.instrument.Tags;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** Shows the statistics that were read last. What only time changes goes on in between. */
@ApplicationScoped
class StatisticsMetrics {
    private static final String OTHER = "other";

    private final Metrics metrics;
    private GaugeRows messages;
    private GaugeRows oldest;
    private GaugeRows overdue;
    private GaugeRows deadLetters;
    private GaugeRows delayed;
    private volatile Statistics statistics;
    private volatile double oldestSnapshotSeconds = Double.NaN;

    /**
     * The figures that metrics show.
     *
     * @param overdueSeconds how long the first pending timer has been due; negative if it is due later
     * @param readAt when they were read, by {@link System#nanoTime()}
     */
    record Statistics(List<GroupBacklog> backlogs, long pendingTimers, double overdueSeconds, long deadLetters, long readAt) {
        /** @param maxBacklogs how many backlogs to name, the largest of the default tenant; the others are one */
        static Statistics of(Figures figures, int maxBacklogs) {
            Instant now = figures.capturedAt();
            List<GroupBacklog> backlogs = new ArrayList<>(figures.of(Caller.DEFAULT_TENANT).queues().stream()
                .flatMap(queue -> GroupBacklog.of(queue, now))
                .sorted(Comparator.comparingLong(GroupBacklog::messages).reversed()).toList());
            List<GroupBacklog> rest = backlogs.subList(Math.min(maxBacklogs, backlogs.size()), backlogs.size());
            Stream<GroupBacklog> others = figures.tenants().entrySet().stream()
                .filter(tenant -> !tenant.getKey().equals(Caller.DEFAULT_TENANT))
                .flatMap(tenant -> tenant.getValue().queues().stream()).flatMap(queue -> GroupBacklog.of(queue, now));
            GroupBacklog other = Stream.concat(List.copyOf(rest).stream(), others).map(GroupBacklog::unnamed).reduce(GroupBacklog::plus)
                .orElse(null);
            rest.clear();
            if (other != null) {
                backlogs.add(other);
            }
            List<TimerRow> timers = figures.tenants().values().stream().map(Tenant::timers).toList();
            List<DeadLetterRow> letters = figures.tenants().values().stream().flatMap(tenant -> tenant.queues().stream())
                .map(Queue::deadLetters).filter(Objects::nonNull).toList();
            return new Statistics(backlogs, StatisticsRepository.total(timers.stream().map(TimerRow::pending).toList(),
                timers.stream().mapToLong(TimerRow::estimated).max().orElse(0)),
                timers.stream().map(TimerRow::nextAt).filter(Objects::nonNull).mapToDouble(next -> seconds(next, now)).max()
                    .orElse(Double.NEGATIVE_INFINITY),
                StatisticsRepository.total(letters.stream().map(DeadLetterRow::kept).toList(),
                    letters.stream().mapToLong(DeadLetterRow::estimated).max().orElse(0)), System.nanoTime());
        }

        private static double seconds(Instant from, Instant to) {
            return Duration.between(from, to).toMillis() / 1000.0;
        }
    }

    /**
     * The messages that a group has not settled on a queue.
     *
     * @param queue null, like the group, for the sum of several backlogs
     * @param oldestSeconds the age of the first message; 0 without one
     * @param overdueSeconds how long a message has been deliverable; negative while the queue's options delay all messages
     */
    record GroupBacklog(String queue, String group, long messages, double oldestSeconds, double overdueSeconds) {
        /** A queue that nobody has read counts as read in queue mode. */
        private static Stream<GroupBacklog> of(Queue queue, Instant now) {
            return queue.groups().stream().map(Group::row).map(row -> new GroupBacklog(queue.row().name(),
                row.group() == null ? Ack.QUEUE_MODE : row.group(), row.unsettled(), oldest(row, now), overdue(queue, row, now)));
        }

        private static double overdue(Queue queue, GroupRow row, Instant now) {
            if (row.first() == null) {
                return Double.NEGATIVE_INFINITY;
            }
            Instant released = row.releasedAt() != null ? row.releasedAt() : row.first().at().plusSeconds(queue.row().delaySeconds());
            return Statistics.seconds(released, now);
        }

        private static double oldest(GroupRow row, Instant now) {
            return row.first() == null ? 0 : Math.max(0, Statistics.seconds(row.first().at(), now));
        }

        private GroupBacklog unnamed() {
            return new GroupBacklog(null, null, messages, oldestSeconds, overdueSeconds);
        }

        GroupBacklog plus(GroupBacklog other) {
            return new GroupBacklog(queue, group, messages + other.messages, Math.max(oldestSeconds, other.oldestSeconds),
                Math.max(overdueSeconds, other.overdueSeconds));
        }
    }

    private record Labels(String queue, String group) {
        static Labels of(GroupBacklog backlog) {
            return backlog.queue() == null ? new Labels(OTHER, OTHER)
                : new Labels(Metrics.label(backlog.queue()), Metrics.label(backlog.group()));
        }

        Tags tags() {
            return Tags.of("queue", queue, "group", group);
        }
    }

    /** For the container's proxy. */
    StatisticsMetrics() {
        this(null);
    }

    @Inject
    StatisticsMetrics(Metrics metrics) {
        this.metrics = metrics;
    }

    @PostConstruct
    void register() {
        messages = metrics.gauges("lockstep.backlog.messages", "Messages that a group has not settled yet, leased ones included");
        oldest = metrics.gauges("lockstep.backlog.oldest.seconds", "Age of the first of these messages");
        overdue = metrics.gauges("lockstep.backlog.overdue.seconds", "Age of the oldest unsettled message, minus the delay of its queue");
        deadLetters = metrics.gauges("lockstep.queue.dead.letters", "Dead letters kept, by queue");
        delayed = metrics.gauges("lockstep.queue.delayed.messages", "Messages that wait for the end of their delay, by queue");
        gauge("lockstep.timers.pending", "Timers that have not fired", Statistics::pendingTimers);
        gauge("lockstep.timers.overdue.seconds", "How long the first pending timer has been due",
            read -> Math.max(0, read.overdueSeconds() + secondsSince(read)));
        gauge("lockstep.dead.letters", "Dead letters kept", Statistics::deadLetters);
        metrics.gauge("lockstep.database.oldest.snapshot.seconds", "Age of the oldest snapshot that a database session holds",
            () -> oldestSnapshotSeconds);
    }

    private void gauge(String name, String description, ToDoubleFunction<Statistics> value) {
        metrics.gauge(name, description, () -> statistics == null ? Double.NaN : value.applyAsDouble(statistics));
    }

    private static double secondsSince(Statistics read) {
        return (System.nanoTime() - read.readAt()) / 1e9;
    }

    /** @param maxBacklogs how many backlogs have series of their own */
    void show(Figures figures, int maxBacklogs) {
        deadLetters.replace(QueueSeries.deadLetters(figures, maxBacklogs));
        delayed.replace(QueueSeries.delayed(figures, maxBacklogs));
        show(Statistics.of(figures, maxBacklogs));
    }

    void show(Statistics read) {
        Map<Labels, GroupBacklog> byLabels = new LinkedHashMap<>();
        read.backlogs().forEach(backlog -> byLabels.merge(Labels.of(backlog), backlog, GroupBacklog::plus));
        List<Row<?>> counts = new ArrayList<>();
        List<Row<?>> ages = new ArrayList<>();
        List<Row<?>> waits = new ArrayList<>();
        byLabels.forEach((labels, backlog) -> {
            waits.add(Row.of(labels.tags(), read, now -> Math.max(0, backlog.overdueSeconds() + secondsSince(now))));
            counts.add(Row.of(labels.tags(), backlog.messages()));
            ages.add(Row.of(labels.tags(), read, now -> backlog.messages() == 0 ? 0 : backlog.oldestSeconds() + secondsSince(now)));
        });
        if (waits.isEmpty()) {
            // always export a row, so that an operator can tell a node without backlogs from one that lacks the metric
            waits.add(Row.of(new Labels(OTHER, OTHER).tags(), 0));
        }
        overdue.replace(waits);
        messages.replace(counts);
        oldest.replace(ages);
        statistics = read;
    }

    void showOldestSnapshot(double seconds) {
        oldestSnapshotSeconds = seconds;
    }
}
