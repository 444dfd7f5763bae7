package dev.lockstep.queue;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the options of queues, with the version of the row that they were read from. The database's functions for handlers act only
 * while the row has that version, so what is remembered here may be out of date.
 */
@NullMarked
@ApplicationScoped
public class QueueVersionRepository {
    private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final int MAX_QUEUES = 10_000;

    private static final String READ = """
        select q.id, q.ctid::text as place, q.xmin::text as writer, array_remove(array[%s], null) as set_options,
            extract(epoch from lockstep.retention_age(
                q.retention_enabled, q.retention_seconds, q.completed_retention_seconds, q.max_wait_time_seconds))::bigint as retention
        from lockstep.queue q
        where q.tenant = ? and q.name = ?"""
        .formatted(namesIfSet(new ObjectMapper().convertValue(new QueueOptions(), new TypeReference<>() { })));

    /**
     * A version of a queue's row. Its place and the transaction that wrote it tell it from all others.
     *
     * @param setOptions the names of the options that differ from their defaults
     * @param retentionSeconds the age from which retention may remove a message; null if it removes none
     */
    public record Version(long queueId, String place, String writer, List<String> setOptions, @Nullable Long retentionSeconds,
                          long readAt) {
        public boolean isOrdered() {
            return !setOptions.contains("ordered");
        }
    }

    private record Name(UUID tenant, String queue) {
    }

    private final Map<Name, Version> versions = new ConcurrentHashMap<>();

    private static String namesIfSet(Map<String, @Nullable Object> defaults) {
        // maxQueueSize is a second name of maxSize
        return defaults.entrySet().stream().filter(option -> !option.getKey().equals("maxQueueSize"))
            .map(option -> Sql.of("case when q.${column} is distinct from ${value} then '${option}' end")
                .with("column", QueueDefaults.column(option.getKey()))
                .with("value", option.getValue() == null ? "null" : "'" + option.getValue() + "'")
                .with("option", option.getKey())
                .text())
            .collect(Collectors.joining(", "));
    }

    public Optional<Version> lastSeen(UUID tenant, String queue) {
        return Optional.ofNullable(versions.get(new Name(tenant, queue)));
    }

    /** Adds the statement that reads the queue again, unless that was done a moment ago. */
    public void renew(Pipeline pipeline, UUID tenant, String queue) {
        if (lastSeen(tenant, queue).filter(seen -> System.nanoTime() - seen.readAt() < FRESH_NANOS).isPresent()) {
            return;
        }
        if (versions.size() >= MAX_QUEUES) {
            versions.clear();
        }
        pipeline.query(READ, row -> versions.put(new Name(tenant, queue), new Version(row.getLong("id"), row.getString("place"),
            row.getString("writer"), Columns.texts(row, "set_options"), Columns.longOrNull(row, "retention"), System.nanoTime())),
            tenant, queue);
    }
}
