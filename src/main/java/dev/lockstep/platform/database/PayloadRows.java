package dev.lockstep.platform.database;

import dev.lockstep.platform.json.CallMemory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a query that may return much. The database sends them only if the call has the {@link CallMemory} for them. Otherwise it
 * sends their size, and the query is repeated when that memory is taken. The thread must release it.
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
    private final String sql;
    private final RowReader<T> reader;
    private final @Nullable Object[] values;
    private final List<T> rows = new ArrayList<>();
    private long taken;
    private long needed;

    /**
     * Adds the query to a pipeline.
     *
     * @param bytes SQL for the size of one of its rows
     */
    public PayloadRows(Pipeline pipeline, String query, String bytes, RowReader<T> reader, @Nullable Object... values) {
        this.first = pipeline;
        this.sql = GUARDED.formatted(query, bytes);
        this.reader = reader;
        this.values = Arrays.copyOf(values, values.length + 1);
        addTo(pipeline);
    }

    /** Runs the query behind the statements of the pipeline, and returns its rows. */
    public static <T> List<T> read(PipelineRepository repository, Pipeline pipeline, String query, String bytes, RowReader<T> reader,
                                   @Nullable Object... values) {
        PayloadRows<T> rows = new PayloadRows<>(pipeline, query, bytes, reader, values);
        repository.run(pipeline);
        return rows.read(repository);
    }

    private void addTo(Pipeline pipeline) {
        values[values.length - 1] = taken + CallMemory.UNCOUNTED;
        pipeline.query(sql, row -> {
            needed = row.getLong("all_bytes");
            return row.getLong("row_place") > 0 && rows.add(reader.read(row));
        }, values);
    }

    /**
     * The rows, once the pipeline has run.
     *
     * @throws dev.lockstep.platform.error.Refusal {@code overloaded} or {@code too_large} if there is no memory for them
     */
    public List<T> read(PipelineRepository repository) {
        while (needed > taken + CallMemory.UNCOUNTED) {
            CallMemory.takeForStored(needed - taken);
            taken = needed;
            Pipeline again = first.another();
            addTo(again);
            repository.run(again);
        }
        return rows;
    }
}
