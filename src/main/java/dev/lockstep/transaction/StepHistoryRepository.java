package dev.lockstep.transaction;

import dev.lockstep.message.NewMessage;
import dev.lockstep.message.PartitionName;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.SqlArray;
import dev.lockstep.platform.maintenance.Switch;
import dev.lockstep.platform.maintenance.Switches;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.step.KeyOperation.Write;
import dev.lockstep.step.Step;
import dev.lockstep.step.StepRefusedException;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;

/** Records what steps do, while an operator wants that, and finds the steps of a message. */
@ApplicationScoped
public class StepHistoryRepository extends PipelineRepository {
    private static final String ADD = """
        insert into lockstep.recorded_step (tenant, author, reason, error, parts, links)
        select ?, ?, ?, ?, a.parts, a.links::bigint[]
        from unnest(?, ?) as a (parts, links)""";

    private static final String ALL = "select id, parts from lockstep.recorded_step where tenant = ? and id < ? order by id desc limit ?";

    /** A message is linked by the id of its partition, and by its names. The subquery makes PostgreSQL begin with the links. */
    private static final String OF_MESSAGE = """
        select id, parts from (select * from lockstep.recorded_step where tenant = ? and links && ? offset 0) linked
        where id < ? order by id desc limit ?""";

    /** How many bytes of parts are before each step. */
    private static final String SIZES = """
        select id, sum(octet_length(parts)) over (order by id desc) - octet_length(parts) as before from (%s) found order by id desc""";

    private static final String PARTITIONS = """
        select p.id, q.name as queue, p.name as partition
        from lockstep.partition p join lockstep.queue q on q.id = p.queue_id
        where q.tenant = ? and p.id = any (?)
        union
        select p.id, q.name, p.name
        from unnest(?, ?) as a (queue, partition)
        join lockstep.queue q on q.tenant = ? and q.name = a.queue
        join lockstep.partition p on p.queue_id = q.id and p.name = a.partition""";

    /** Looks at the oldest steps only, so the time needs no index. */
    private static final String DELETE_OLD = """
        delete from lockstep.recorded_step where id = any (array(
            select s.id
            from (select id, created_at from lockstep.recorded_step order by id offset ? limit ? for update skip locked) s
            where s.created_at < statement_timestamp() - make_interval(secs => ?)))""";

    /** A page ends early when its steps have more bytes; the step that crosses the limit is included. In memory they take ten times as much. */
    static final long PAGE_BYTES = 1024 * 1024;

    /** Parameters are a tenant and the most rows to delete. */
    public static final String PURGE_RECORDED_STEPS = """
        delete from lockstep.recorded_step where id = any (array(
            select id from lockstep.recorded_step where tenant = ? limit ? for update skip locked))""";

    /** @param before how many bytes the newer steps of the page have */
    private record Sized(long id, long before) {
    }

    /** Steps, the newest first. @param next what the next page begins before; null if none follow */
    public record Page(List<RecordedStep> steps, Long next) {
        static final Page EMPTY = new Page(List.of(), null);
    }

    private record Located(String id, PartitionName name) {
    }

    @Inject
    private Switches switches;

    /** Whether steps are recorded now. */
    public boolean isOn() {
        return switches.isOn(Switch.RECORD_STEPS);
    }

    /** Adds the statement that records applied steps, but for those that only read. @param steps the parts of each */
    void add(Pipeline pipeline, Caller caller, List<List<RecordedPart>> steps) {
        add(pipeline, caller, steps.stream().filter(parts -> !parts.isEmpty()).toList(), null);
    }

    private static void add(Pipeline pipeline, Caller caller, List<List<RecordedPart>> steps, StepRefusedException refused) {
        pipeline.update(ADD, caller.tenant(), caller.producerSub(), refused == null ? null : refused.code(),
            refused == null ? null : refused.getMessage(), SqlArray.texts(steps, RecordedPart::write), SqlArray.texts(steps,
                parts -> RecordedPart.links(parts).mapToObj(Long::toString).collect(Collectors.joining(",", "{", "}"))));
    }

    /** Records a refused step, with the parts that it would have had. */
    void addRefused(StepCall call, StepRefusedException why) {
        List<String> transactionIds = call.messages().stream().map(NewMessage::transactionId).toList();
        run(pipeline -> add(pipeline, call.caller(), List.of(RecordedPart.of(call, transactionIds, writes(call.step()))), why));
    }

    private static List<Write> writes(Step step) {
        return step.keys().stream().filter(Write.class::isInstance).map(Write.class::cast).toList();
    }

    public Optional<RecordedStep> find(UUID tenant, long id) {
        takeMemoryFor("select octet_length(parts) from lockstep.recorded_step where tenant = ? and id = ?", tenant, id);
        return entities.createQuery("select s from RecordedStep s where s.tenant = :tenant and s.id = :id", RecordedStep.class)
            .setParameter("tenant", tenant).setParameter("id", id).getResultStream().findFirst();
    }

    /** The newest steps before an id. */
    public Page before(UUID tenant, long id, int limit) {
        return page(limit, ALL, tenant, id, limit + 1);
    }

    /** The same of the steps that settled, pushed or scheduled a message, or were refused it. */
    public Page ofMessage(UUID tenant, long partitionId, String transactionId, long id, int limit) {
        Rows<Located> partition = partitions(tenant, List.of(partitionId), List.of());
        long byId = RecordedPart.link(Long.toString(partitionId), transactionId);
        List<Long> links = partition.first().map(Located::name)
            .map(name -> List.of(byId, RecordedPart.link(name.queue(), name.partition(), transactionId))).orElse(List.of(byId));
        return page(limit, OF_MESSAGE, tenant, SqlArray.bigints(links), id, limit + 1);
    }

    private Page page(int limit, String found, Object... values) {
        Rows<Sized> rows = search(SIZES.formatted(found), row -> new Sized(row.getLong("id"), row.getLong("before")), values);
        List<Long> ids = rows.list().stream().limit(limit).filter(step -> step.before() < PAGE_BYTES).map(Sized::id).toList();
        takeMemoryFor("select octet_length(parts) from lockstep.recorded_step where id = any (?)", SqlArray.bigints(ids));
        return ids.isEmpty() ? Page.EMPTY : new Page(
            entities.createQuery("select s from RecordedStep s where s.id in :ids order by s.id desc", RecordedStep.class)
                .setParameter("ids", ids).getResultList(), ids.size() < rows.list().size() ? ids.get(ids.size() - 1) : null);
    }

    private Rows<Located> partitions(UUID tenant, List<Long> ids, List<PartitionName> names) {
        return searchQueues(PARTITIONS,
            row -> new Located(row.getString("id"), new PartitionName(row.getString("queue"), row.getString("partition"))), tenant,
            SqlArray.bigints(ids), SqlArray.texts(names, PartitionName::queue), SqlArray.texts(names, PartitionName::partition), tenant);
    }

    /** The parts of each step, with the names and the ids of the partitions that still exist. */
    public Map<RecordedStep, List<RecordedPart>> parts(UUID tenant, List<RecordedStep> steps) {
        Map<RecordedStep, List<RecordedPart>> all = new LinkedHashMap<>();
        steps.forEach(step -> all.put(step, RecordedPart.read(step.parts())));
        List<RecordedPart> parts = all.values().stream().flatMap(List::stream).toList();
        Rows<Located> partitions = partitions(tenant,
            parts.stream().filter(part -> part.partitionId() != null).map(part -> Long.valueOf(part.partitionId())).distinct().toList(),
            parts.stream().filter(part -> part.partition() != null).map(part -> new PartitionName(part.queue(), part.partition())).distinct()
                .toList());
        Map<String, PartitionName> names = new HashMap<>();
        Map<PartitionName, String> ids = new HashMap<>();
        partitions.list().forEach(found -> {
            names.put(found.id(), found.name());
            ids.put(found.name(), found.id());
        });
        all.replaceAll((step, own) -> own.stream().map(part -> part.located(names, ids)).toList());
        return all;
    }

    /**
     * Deletes steps that are older than so many seconds, the oldest first.
     *
     * @param skipped how many steps to leave alone at the front
     * @param limit how many steps to look at after them
     * @return whether there may be more
     */
    public boolean deleteOld(long seconds, int skipped, int limit) {
        Pipeline pipeline = Pipeline.ofSearches();
        Rows<Void> deleted = pipeline.update(DELETE_OLD, skipped, limit, seconds);
        run(pipeline);
        return deleted.count() == limit;
    }
}
