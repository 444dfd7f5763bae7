package dev.lockstep.platform.database;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * A statement as a part of a native query. JPA reads only one result, so statements that share a round trip become one query. They then
 * share a plan and a snapshot too, and must leave the reading of tables to functions.
 *
 * @param query has one column, which is never null
 * @param reader gets that column as text
 * @param isWrite if not, JPA sends the statement only beside a write
 */
@NullMarked
record NativeForm<T>(String query, Function<String, T> reader, boolean isWrite) {
    /** There are as many as there are kinds of pipelines. */
    private static final Map<List<String>, String> UNIONS = new ConcurrentHashMap<>();
    private static final Map<String, NativeForm<String>> EFFECTS = new ConcurrentHashMap<>();

    /** For a constant query with any columns, which nobody reads. */
    static NativeForm<String> ofEffect(String query) {
        return EFFECTS.computeIfAbsent(query, any -> new NativeForm<>("select s::text from (" + query + ") s", text -> text, false));
    }

    /** Returns a query that runs these in their order. Each row has the index of its query, and that query's column. */
    static String union(List<String> queries) {
        return UNIONS.computeIfAbsent(queries, any ->
            IntStream.range(0, queries.size()).mapToObj(i -> "part" + i + " (value) as (" + queries.get(i) + ")")
                .collect(Collectors.joining(",\n", "with ", "\n"))
            + IntStream.range(0, queries.size()).mapToObj(i -> "select " + i + " as part, value::text from part" + i)
                .collect(Collectors.joining(" union all ")));
    }
}
