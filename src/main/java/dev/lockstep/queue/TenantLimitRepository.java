package dev.lockstep.queue;

import dev.lockstep.platform.configuration.Setting;
import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Limits the queues and groups of a tenant, because calls create them by merely naming them. Only statements that have created some count
 * the others. Transactions that create some at the same time may exceed the limit together.
 */
@ApplicationScoped
public class TenantLimitRepository {
    private static final String INSERT = """
        with made as (%s returning 1)
        select (select count(*) from made) as made,
            case when exists (select from made) then (select count(*) from (%s limit ?) t) else 0 end as others""";
    private static final String QUEUES = "select 1 from lockstep.queue where tenant = ?";
    /** With an equality, the index that begins with the name would have that order too, and be read whole for each queue. */
    private static final String GROUPS = """
        select 1 from lockstep.queue q
        cross join lateral (select from lockstep.consumer_group g where g.queue_id >= q.id and g.queue_id <= q.id order by g.queue_id, g.name offset 0) g
        where q.tenant = ?""";

    @Inject
    private Settings settings;

    /**
     * Adds a statement that inserts queues.
     *
     * @return how many it has inserted. Running the pipeline throws a {@link Refusal} ({@code limit_exceeded}) if they are too many
     */
    Rows<Long> insertQueues(Pipeline pipeline, UUID tenant, String insert, Object... values) {
        return insert(pipeline, tenant, Setting.MAX_QUEUES, QUEUES, insert, values);
    }

    /** Adds a statement that registers groups on queues, likewise. */
    public Rows<Long> insertGroups(Pipeline pipeline, UUID tenant, String insert, Object... values) {
        return insert(pipeline, tenant, Setting.MAX_GROUPS, GROUPS, insert, values);
    }

    private Rows<Long> insert(Pipeline pipeline, UUID tenant, Setting limit, String existing, String insert, Object... values) {
        long most = settings.number(limit);
        List<Object> parameters = new ArrayList<>();
        for (Object value : values) {
            parameters.add(value);
        }
        parameters.add(tenant);
        parameters.add(most);
        return pipeline.query(INSERT.formatted(insert, existing), row -> {
            long made = row.getLong("made");
            if (made + row.getLong("others") > most) {
                throw new Refusal(ErrorCode.LIMIT_EXCEEDED, "the tenant has the most " + (limit == Setting.MAX_QUEUES ? "queues" : "groups on queues")
                    + " that it may have (" + limit.environmentVariable() + "=" + most + "); delete some");
            }
            return made;
        }, parameters.toArray());
    }
}
