package dev.lockstep.jobs;

import dev.lockstep.browse.DeliveryStatus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A pushed message, or a copy that a replay has made.
 *
 * @param origin the id of the earliest message that it is known to continue, or its own; null for a copy of which nothing was recorded
 * @param isStored false if only dead letters are left
 * @param letters its dead letters, each as the standing of its group
 */
@NullMarked
record JobMessage(long offset, UUID id, @Nullable UUID origin, boolean isCopy, boolean isStored, List<DeliveryStatus> letters) {

    /**
     * Leaves out the copies of other jobs with the same name: of an earlier push, or of another partition.
     *
     * @param named the newest pushed message if there is one, and then all later copies with its name
     */
    static List<JobMessage> ofNewestJob(List<JobMessage> named) {
        Set<UUID> known = new HashSet<>();
        newestOrigin(named).ifPresent(known::add);
        List<JobMessage> own = new ArrayList<>();
        for (JobMessage message : named) {
            if (message.hasUnknownOrigin() || known.contains(message.origin)) {
                own.add(message);
                known.add(message.id);
            }
        }
        return own;
    }

    /**
     * Returns the id of the latest push with this name. If retention has deleted that message, its dead letters and replays still record
     * its id. Ids sort by time, so the greatest is the latest.
     */
    private static Optional<UUID> newestOrigin(List<JobMessage> named) {
        if (named.getFirst().isStoredOriginal()) {
            return Optional.of(named.getFirst().id);
        }
        List<UUID> copies = named.stream().filter(JobMessage::isCopy).map(JobMessage::id).toList();
        return named.stream().map(JobMessage::origin).filter(Objects::nonNull).filter(origin -> !copies.contains(origin))
            .max(Comparator.comparing(UUID::toString));
    }

    /**
     * Returns the messages of the job that a message belongs to. A replay of unknown origin belongs to the last push before it.
     *
     * @param named all messages with one name, oldest first
     */
    static List<JobMessage> ofJobWith(UUID messageId, List<JobMessage> named) {
        Map<UUID, List<JobMessage>> jobs = new HashMap<>();
        List<JobMessage> latest = new ArrayList<>();
        for (JobMessage message : named) {
            UUID origin = message.hasUnknownOrigin() ? null : message.origin;
            List<JobMessage> job = origin == null ? latest : jobs.computeIfAbsent(origin, _ -> new ArrayList<>());
            job.add(message);
            jobs.put(message.id, job);
            latest = message.isCopy ? latest : job;
        }
        return jobs.getOrDefault(messageId, List.of());
    }

    private boolean hasUnknownOrigin() {
        return isCopy && (origin == null || origin.equals(id));
    }

    boolean isStoredOriginal() {
        return isStored && !isCopy;
    }

    boolean hasLetterOf(String group) {
        return letters.stream().anyMatch(letter -> letter.consumerGroup().equals(group));
    }
}
