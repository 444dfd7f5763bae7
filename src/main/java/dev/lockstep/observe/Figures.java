package dev.lockstep.observe;

import dev.lockstep.observe.StatisticsRepository.Backlogs;
import dev.lockstep.observe.StatisticsRepository.DeadLetterRow;
import dev.lockstep.observe.StatisticsRepository.GroupRow;
import dev.lockstep.observe.StatisticsRepository.QueueRow;
import dev.lockstep.observe.StatisticsRepository.TimerRow;
import dev.lockstep.retention.RetentionHold;
import dev.lockstep.step.Ack;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * What all queues hold at one moment. Metrics and routes show the same figures.
 *
 * @param capturedAt by the database's clock
 */
record Figures(Instant capturedAt, Map<UUID, Tenant> tenants) {
    /** The figures of a tenant; its queues are in no order. */
    record Tenant(List<Queue> queues, TimerRow timers) {
        static final Tenant NONE = new Tenant(List.of(), TimerRow.NONE);
    }

    /**
     * A queue.
     *
     * @param groups one with the name null if nobody has read the queue
     * @param counting the groups that count: beside a named one, pops without a group do only once they have settled or failed a message,
     *     because many queues are tried out by such a pop
     * @param deadLetters null if there are none
     * @param settled by each of the groups that count, on average: as many as {@code pushed} if all keep up
     * @param holds the groups that retention waits for, including those that do not count
     */
    record Queue(QueueRow row, List<Group> groups, List<Group> counting, DeadLetterRow deadLetters, Series pushed, Series settled,
                 List<RetentionHold> holds) {
        Queue(QueueRow row, List<Group> groups, DeadLetterRow deadLetters, Series pushed, Series settled) {
            this(row, groups, counting(groups), deadLetters, pushed, settled, List.of());
        }

        private static List<Group> counting(List<Group> groups) {
            List<Group> working = groups.stream().filter(group -> !isTrial(group.row())).toList();
            return working.isEmpty() ? groups : working;
        }

        private static boolean isTrial(GroupRow row) {
            return Ack.QUEUE_MODE.equals(row.group()) && row.settled() == 0 && row.failing() == null;
        }
    }

    /** A group on a queue. */
    record Group(GroupRow row, Series settled) {
    }

    /** Puts rows together. */
    static Figures of(Instant capturedAt, Backlogs backlogs, Throughput throughput, List<TimerRow> timers, List<DeadLetterRow> deadLetters,
                      List<RetentionHold> holds) {
        Map<Long, List<RetentionHold>> held = holds.stream().collect(Collectors.groupingBy(RetentionHold::queueId));
        Map<Long, List<GroupRow>> groups = backlogs.groups().stream().collect(Collectors.groupingBy(GroupRow::queueId));
        Map<Long, DeadLetterRow> letters = deadLetters.stream()
            .collect(Collectors.toMap(DeadLetterRow::queueId, Function.identity()));
        Map<UUID, List<Queue>> queues = new HashMap<>();
        for (QueueRow row : backlogs.queues()) {
            List<Group> ofQueue = groups.getOrDefault(row.id(), List.of()).stream()
                .map(group -> new Group(group, throughput.settled(row.id(), group.group()))).toList();
            List<Group> counting = Queue.counting(ofQueue);
            Series settled = counting.stream().map(Group::settled).reduce(throughput.settledBeforeStart(row.id()), Series::plus)
                .dividedBy(counting.size());
            queues.computeIfAbsent(row.tenant(), tenant -> new ArrayList<>())
                .add(new Queue(row, ofQueue, counting, letters.get(row.id()), throughput.pushed(row.id()), settled,
                    held.getOrDefault(row.id(), List.of())));
        }
        Map<UUID, Tenant> tenants = new HashMap<>();
        queues.forEach((tenant, some) -> tenants.put(tenant, new Tenant(some, TimerRow.NONE)));
        timers.forEach(row -> tenants.merge(row.tenant(), new Tenant(List.of(), row), (known, more) -> new Tenant(known.queues(), row)));
        return new Figures(capturedAt, tenants);
    }

    Tenant of(UUID tenant) {
        return tenants.getOrDefault(tenant, Tenant.NONE);
    }

    /** The same figures, because nothing has changed until then. */
    Figures at(Instant later) {
        return new Figures(later, tenants);
    }
}
