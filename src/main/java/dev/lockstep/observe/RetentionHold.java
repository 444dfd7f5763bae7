package dev.lockstep.observe;

import dev.lockstep.observe.Attention.Item;
import dev.lockstep.observe.Attention.Kind;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * A group that has not passed messages which retention would delete without it, once they are old enough.
 *
 * @param oldestAt when the first of them was pushed
 * @param deletableAt when it is old enough
 * @param quietSince since when the group could have read, and has not; it may be in the future during a lease or a back-off
 */
@NullMarked
record RetentionHold(long queueId, String group, Instant oldestAt, Instant deletableAt, Instant quietSince) {

    /** Empty while the group reads or the message is young. A group that is paused has a notice of its own. */
    Optional<Item> notice(Figures.Queue queue, Instant now) {
        boolean isPaused = queue.counting().stream().anyMatch(one -> group.equals(one.row().group()) && one.row().pausedAt() != null);
        Instant released = queue.groups().stream().map(Figures.Group::row).filter(row -> group.equals(row.group()))
            .flatMap(row -> Stream.ofNullable(row.releasedAt())).findAny().orElse(oldestAt);
        Instant since = released.isAfter(quietSince) ? released : quietSince;
        if (isPaused || deletableAt.isAfter(now) || !since.plus(Attention.patience(queue.row())).isBefore(now)) {
            return Optional.empty();
        }
        String name = queue.row().name();
        return Optional.of(new Item(Kind.BLOCKS_RETENTION, false, name, group, null, since, null, oldestAt, null, null,
            Attention.who(group) + " has stopped reading " + name + ", and keeps messages that retention would delete. If its consumers"
                + " are gone for good, DELETE /api/v1/consumer-groups/" + segment(group) + "/queues/" + segment(name) + " removes it"));
    }

    private static String segment(String name) {
        return URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
