package dev.lockstep.platform.database;

import dev.lockstep.platform.json.BackgroundMemory;
import dev.lockstep.platform.json.ReadMemory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a query that may return much. The database sends them only if a {@link ReadMemory} covers them. Otherwise it sends their
 * size, and the query is repeated when that memory is reserved.
 *
 * @param <T> what a row is read as
 */
@NullMarked
public final class PayloadRows<T> {
    /** The bytes of the columns {@code payload} and {@code headers}. */
    public static final String MESSAGE = "coalesce(octet_length(payload), 0) + coalesce(octet_length(headers), 0)";

    /** PostgreSQL knows the length of a value without reading it. */
    private static final String GUARDED = """
        with all_rows as materialized (select r.*, row_number() over () as row_place from (%s) r)
        select t.all_bytes, r.*
        from (select coalesce(sum(%s), 0)::bigint as all_bytes from all_rows) t
        left join all_rows r on t.all_bytes <= ?
        order by r.row_place""";

    private final Pipeline first;
    private final ReadMemory memory;
    private final String sql;
    private final ReservedPayload.Reader<T> reader;
    private final @Nullable Object[] values;
    private final List<T> rows = new ArrayList<>();
    private long allowed;
    private long needed;

    /**
     * Adds the query to a pipeline.
     *
     * @param bytes SQL for the size of one of its rows
     */
    public PayloadRows(Pipeline pipeline, ReadMemory memory, String query, String bytes, ReservedPayload.Reader<T> reader,
                       @Nullable Object... values) {
        this.first = pipeline;
        this.memory = memory;
        this.sql = GUARDED.formatted(query, bytes);
        this.reader = reader;
        this.values = Arrays.copyOf(values, values.length + 1);
        addTo(pipeline);
    }

    /** The same with the {@linkplain ReadMemory#ofCall memory of the call}. */
    public PayloadRows(Pipeline pipeline, String query, String bytes, ReservedPayload.Reader<T> reader, @Nullable Object... values) {
        this(pipeline, ReadMemory.ofCall(), query, bytes, reader, values);
    }

    /** The same for the values of keys, which are not in a column {@code payload}. */
    public PayloadRows(Pipeline pipeline, String query, String bytes, RowReader<T> reader, @Nullable Object... values) {
        this(pipeline, ReadMemory.ofCall(), query, bytes, (row, _) -> reader.read(row), values);
    }

    /** Runs the query behind the statements of the pipeline, and returns its rows. */
    public static <T> List<T> read(PipelineRepository repository, Pipeline pipeline, ReadMemory memory, String query, String bytes,
                                   ReservedPayload.Reader<T> reader, @Nullable Object... values) {
        PayloadRows<T> rows = new PayloadRows<>(pipeline, memory, query, bytes, reader, values);
        repository.run(pipeline);
        return rows.read(repository);
    }

    /** The same with the {@linkplain ReadMemory#ofCall memory of the call}. */
    public static <T> List<T> read(PipelineRepository repository, Pipeline pipeline, String query, String bytes,
                                   ReservedPayload.Reader<T> reader, @Nullable Object... values) {
        return read(repository, pipeline, ReadMemory.ofCall(), query, bytes, reader, values);
    }

    /** Runs a query whose reader judges the payloads and keeps none, so that their memory is free when this returns. */
    public static <T> List<T> judge(PipelineRepository repository, String query, String bytes, ReservedPayload.Reader<T> reader,
                                    @Nullable Object... values) {
        try (BackgroundMemory memory = BackgroundMemory.ofFilter()) {
            return read(repository, new Pipeline(), memory, query, bytes, reader, values);
        }
    }

    /** For the query of a claim. That knows the size of its messages beforehand, and has reserved their memory. */
    public static <T> RowReader<T> ofClaim(ReservedPayload.Reader<T> reader) {
        return row -> reader.read(row, new ReservedPayload(row));
    }

    private void addTo(Pipeline pipeline) {
        allowed = memory.covered();
        values[values.length - 1] = allowed;
        pipeline.query(sql, row -> {
            needed = row.getLong("all_bytes");
            return row.getLong("row_place") > 0 && rows.add(reader.read(row, new ReservedPayload(row)));
        }, values);
    }

    /** The rows, once the pipeline has run. This fails as {@link ReadMemory#cover} does. */
    public List<T> read(PipelineRepository repository) {
        while (needed > allowed) {
            memory.cover(needed);
            Pipeline again = first.another();
            addTo(again);
            repository.run(again);
        }
        return rows;
    }
}
