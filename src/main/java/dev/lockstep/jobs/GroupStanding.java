package dev.lockstep.jobs;

import dev.lockstep.browse.DeliveryStatus;
import dev.lockstep.browse.DeliveryStatus.State;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/**
 * What a group does with a job: its standing on the newest of the job's messages that it gets.
 *
 * @param isDead also true if the group has gone back to that message, and still has its dead letter
 */
@NullMarked
record GroupStanding(DeliveryStatus status, boolean isDead) {

    /**
     * One for each group.
     *
     * @param deliveries of each stored message in each group
     */
    static List<GroupStanding> ofAll(Job.Appended job, List<DeliveryStatus> deliveries) {
        Map<String, GroupStanding> newest = new TreeMap<>();
        for (JobMessage message : job.messages()) {
            Map<String, GroupStanding> own = new HashMap<>();
            deliveries.stream().filter(one -> one.offset() == message.offset())
                .forEach(one -> own.put(one.consumerGroup(), of(message, one)));
            // a dead letter outlives its message and its group
            message.letters().forEach(letter -> own.putIfAbsent(letter.consumerGroup(), new GroupStanding(letter, true)));
            own.forEach((group, standing) -> newest.merge(group, standing, (older, newer) -> newer.counts() ? newer : older));
        }
        return List.copyOf(newest.values());
    }

    private static GroupStanding of(JobMessage message, DeliveryStatus delivery) {
        Optional<DeliveryStatus> letter = message.letterOf(delivery.consumerGroup());
        boolean isGivenUp = switch (delivery.state()) {
            case RUNNING, RETRYING, WAITING -> false;
            case DEAD -> true;
            case SETTLED, EARLIER, EXCLUDED -> letter.isPresent() || message.givenUpBy().contains(delivery.consumerGroup());
        };
        return isGivenUp ? new GroupStanding(delivery.dead(letter.map(DeliveryStatus::lastError).orElse(null)), true)
            : new GroupStanding(delivery, letter.isPresent());
    }

    private boolean counts() {
        return status.state() != State.EARLIER && status.state() != State.EXCLUDED;
    }
}
