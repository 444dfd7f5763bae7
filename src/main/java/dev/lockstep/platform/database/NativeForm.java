package dev.lockstep.platform.database;

import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/**
 * The form in which a statement becomes part of a native query of JPA. JPA reads only one result, so statements that share a round trip
 * become one query. They then share a plan and a snapshot too, and must leave the reading of tables to functions.
 *
 * @param query has one column, which is never null
 * @param reader gets that column as text
 * @param isWrite if not, JPA sends the statement only together with a write
 */
@NullMarked
record NativeForm<T>(String query, Function<String, T> reader, boolean isWrite) {
    private static final int MAX_UNIONS = 1000;

    private static final Map<List<String>, String> UNIONS = new ConcurrentHashMap<>();
    private static final Map<String, NativeForm<String>> EFFECTS = new ConcurrentHashMap<>();

    /** Wraps a constant query that runs only for its side effect. It may have any columns. */
    static NativeForm<String> ofEffect(String query) {
        return EFFECTS.computeIfAbsent(query, _ -> new NativeForm<>("select s::text from (" + query + ") s", text -> text, false));
    }

    /** Returns a query that runs these in their order. Each row has the index of its query, and that query's column. */
    static String union(List<String> queries) {
        if (UNIONS.size() >= MAX_UNIONS) {
            UNIONS.clear();
        }
        return UNIONS.computeIfAbsent(queries, NativeForm::join);
    }

    /** Subqueries are cheaper, but an insert needs a common table expression. Then all get one, so that the parameters keep their order. */
    private static String join(List<String> queries) {
        boolean hasInsert = queries.stream().anyMatch(query -> query.startsWith("insert "));
        StringJoiner named = new StringJoiner(",\n", "with ", "\n").setEmptyValue("");
        StringJoiner parts = new StringJoiner("\nunion all ");
        for (int i = 0; i < queries.size(); i++) {
            String source = "(" + queries.get(i) + ")";
            if (hasInsert) {
                named.add("part" + i + " as " + source);
                source = "part" + i;
            }
            parts.add("select " + i + " as part, p.value::text from " + source + " p (value)");
        }
        return named.toString() + parts;
    }
}
