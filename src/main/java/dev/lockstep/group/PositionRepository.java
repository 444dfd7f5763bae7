package dev.lockstep.group;

import dev.lockstep.message.PartitionName;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.LimitRefusal;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.TypedQuery;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reads where a group reads next. One statement reads all positions of a call, so they are those of one moment. */
@NullMarked
@ApplicationScoped
public class PositionRepository extends PipelineRepository {
    /** The most bytes of names and metadata in one response. Positions are not paged. */
    private static final long MAX_POSITION_BYTES = Math.min(32L * 1024 * 1024, Runtime.getRuntime().maxMemory() / 32);

    /** Names in each of two lists. A statement has at most 65,535 parameters, so a longer list is applied to the result. */
    private static final int MAX_NAMES = 30_000;
    private static final int ROWS_AT_ONCE = 500;

    private static final String POSITIONS = """
        select q.name, p.name, c.committed + 1, c.metadata
        from Queue q join Partition p on p.queueId = q.id join Cursor c on c.partitionId = p.id
        where q.tenant = :tenant and c.consumerGroup = :name
        """;

    /** A position. {@code offset} is the next one that the group reads; null if it has no position there. */
    public record Position(String queue, String partition, @Nullable Long offset, @Nullable String metadata) {
    }

    /**
     * The position of the group on each partition that the request names, in the same order.
     *
     * @throws LimitRefusal too_large
     */
    List<Position> positions(UUID tenant, PositionsRequest request) {
        List<PartitionName> asked = request.entries().stream().map(entry -> new PartitionName(entry.queue(), entry.partition())).toList();
        Map<PartitionName, Long> times = asked.stream().collect(Collectors.groupingBy(name -> name, Collectors.counting()));
        Map<String, List<String>> names = new TreeMap<>(Map.of("q", asked.stream().map(PartitionName::queue).distinct().toList(),
            "p", asked.stream().map(PartitionName::partition).distinct().toList()));
        names.values().removeIf(list -> list.size() > MAX_NAMES);
        TypedQuery<Position> query = query(tenant, request.group(),
            names.keySet().stream().map(" and %1$s.name in :%1$s"::formatted).collect(Collectors.joining()));
        names.forEach(query::setParameter);
        Map<PartitionName, Position> found = read(query, name -> times.getOrDefault(name, 0L));
        return asked.stream().map(name -> found.getOrDefault(name, new Position(name.queue(), name.partition(), null, null))).toList();
    }

    /**
     * The positions of the group on all queues on which it is registered.
     *
     * @throws LimitRefusal too_large
     */
    List<Position> allPositions(UUID tenant, String group) {
        return List.copyOf(read(query(tenant, group, """
            and exists (select 1 from ConsumerGroup g where g.key.queueId = q.id and g.key.name = :name)
            order by q.name, p.name"""), name -> 1).values());
    }

    private TypedQuery<Position> query(UUID tenant, String group, String more) {
        return entities.createQuery(POSITIONS + more, Position.class).setParameter("tenant", tenant).setParameter("name", group)
            .setHint("org.hibernate.fetchSize", ROWS_AT_ONCE);
    }

    /** Keeps the rows that the response has at least once, and stops when that would be too large. */
    private static Map<PartitionName, Position> read(TypedQuery<Position> query, ToLongFunction<PartitionName> times) {
        Map<PartitionName, Position> found = new LinkedHashMap<>();
        long bytes = 0;
        try (Stream<Position> rows = query.getResultStream()) {
            Iterator<Position> each = rows.iterator();
            while (each.hasNext() && bytes <= MAX_POSITION_BYTES) {
                Position position = each.next();
                PartitionName name = new PartitionName(position.queue(), position.partition());
                long shown = times.applyAsLong(name);
                if (shown > 0) {
                    String texts = name.queue() + name.partition() + Objects.toString(position.metadata(), "");
                    bytes += shown * texts.getBytes(StandardCharsets.UTF_8).length;
                    found.put(name, position);
                }
            }
        }
        if (bytes > MAX_POSITION_BYTES) {
            throw new LimitRefusal(ErrorCode.TOO_LARGE, "the positions have more than " + MAX_POSITION_BYTES
                + " bytes of names and metadata; name fewer partitions in entries");
        }
        return found;
    }
}
