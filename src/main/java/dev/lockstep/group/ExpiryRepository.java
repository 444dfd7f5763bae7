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

    /** The condition for a message {@code m}. It reads the group only for a message whose time has ended. */
    public static String hasExpired(String now, String group) {
        return """
            case when m.expires_at <= %s then not exists (
                select from %s p
                cross join lateral (select * from lockstep.consumer_group where queue_id = p.queue_id and name = %s offset 0) g
                where strpos(replace(m.headers, '{"', ',"'), ',"' || g.expiry_header || '":"') > 0 offset 0) end"""
            .formatted(now, Newest.of("lockstep.partition", "id", "m.partition_id"), group);
    }

    /** Sets the header, and returns when the group starts. Empty if it is not registered. */
    public Optional<Instant> leaveToConsumers(UUID tenant, String queue, String group, @Nullable String header) {
        Optional<ConsumerGroup> registration = groups.lockRegistrations(tenant, group, queue).stream().findFirst();
        registration.ifPresent(found -> found.expiryHeader(header));
        return registration.map(ConsumerGroup::startAt);
    }
}
