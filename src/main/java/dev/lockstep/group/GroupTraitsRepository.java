package dev.lockstep.group;

import dev.lockstep.filter.Where;
import dev.lockstep.filter.WhereParser;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reads how a group is registered on a queue, and changes its filter and its description. */
@NullMarked
@ApplicationScoped
public class GroupTraitsRepository extends PipelineRepository {
    private static final String FIND = """
        select g.queue_id is not null as registered, g.conflation, g.message_filter
        from lockstep.queue q
        left join lateral (select * from lockstep.consumer_group where queue_id = q.id and name = ? offset 0) g on true
        where q.tenant = ? and q.name = ?""";

    /** What a registration says of deliveries. The filter has its stored form. */
    public record Traits(boolean isRegistered, boolean conflation, @Nullable String filter) {
    }

    @Inject
    private GroupRepository groups;

    /** Empty if there is no such queue. */
    public Optional<Traits> find(UUID tenant, String queue, String group) {
        return find(new Pipeline(), tenant, queue, group);
    }

    private Optional<Traits> find(Pipeline pipeline, UUID tenant, String queue, String group) {
        Rows<Traits> found = pipeline.query(FIND, row -> new Traits(row.getBoolean("registered"), row.getBoolean("conflation"),
            row.getString("message_filter")), group, tenant, queue);
        run(pipeline);
        return found.first();
    }

    /** The same, after the group was registered if it is new. */
    public Optional<Traits> register(UUID tenant, Registration registration) {
        Pipeline pipeline = new Pipeline();
        groups.register(pipeline, tenant, List.of(registration));
        return find(pipeline, tenant, registration.queue(), registration.group());
    }

    /** Sets or removes the text that the console shows beside a registered group. */
    public void describe(UUID tenant, String queue, String group, @Nullable String description) {
        groups.lockRegistrations(tenant, group, queue).forEach(registration -> registration.description(description));
    }

    /** Lets another filter judge what is pushed from now on. False if the group has no filter on the queue. */
    boolean changeFilter(UUID tenant, String queue, String group, Where where) {
        Optional<ConsumerGroup> filtered = groups.lockRegistrations(tenant, group, queue).stream()
            .filter(registration -> registration.filter() != null).findFirst();
        filtered.filter(registration -> !WhereParser.isSame(registration.filter(), where.stored())).ifPresent(registration -> {
            where.requireSound();
            entities.persist(new FormerFilter(registration.queueId(), group, groups.now(), registration.filter()));
            registration.filter(where.stored());
        });
        return filtered.isPresent();
    }
}
