package dev.lockstep.group;

import dev.lockstep.platform.database.Newest;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Says when a message has expired for a group. A group may name a header; messages with that header are delivered to it all the same,
 * because only its consumers know whether they would have wanted them.
 */
@NullMarked
@ApplicationScoped
public class ExpiryRepository {
    @Inject
    private GroupRepository groups;

    /** The header that a group names on a queue, as a subquery. */
    public static String header(String queueId, String group) {
        return "(select g.expiry_header from lockstep.consumer_group g where g.queue_id = %s and g.name = %s)".formatted(queueId, group);
    }

    /** The same on the queue of a partition. */
    public static String headerOn(String partitionId, String group) {
        return header("(select p.queue_id from %s p)".formatted(Newest.narrow("lockstep.partition", "id", partitionId, "queue_id")), group);
    }

    /** The condition for a message {@code m}. The header is evaluated only for a message whose time has ended. */
    public static String hasExpired(String now, String header) {
        return """
            case when m.expires_at <= %s then coalesce(strpos(replace(m.headers, '{"', ',"'), ',"' || %s || '":"'), 0) = 0 end"""
            .formatted(now, header);
    }

    /** Sets the header, and returns when the group starts. Empty if it is not registered. */
    public Optional<Instant> leaveToConsumers(UUID tenant, String queue, String group, @Nullable String header) {
        Optional<ConsumerGroup> registration = groups.lockRegistrations(tenant, group, queue).stream().findFirst();
        registration.ifPresent(found -> found.expiryHeader(header));
        return registration.map(ConsumerGroup::startAt);
    }
}
