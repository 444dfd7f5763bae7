package dev.lockstep.platform.database;

import java.util.Arrays;
import java.util.stream.Collectors;

/**
 * SQL that finds one row of {@code partition} or {@code cursor} by its key, newest version first.
 *
 * <p>While any session holds an old snapshot, PostgreSQL keeps all versions of each row, and an index leads to all of them. After some
 * minutes it takes milliseconds to find a row that changes a hundred times per second. The indexes of these two tables therefore end with
 * the row's {@code era}, which grows with every 32nd update, so the newest era leads to few versions. Statements update the row by its
 * {@code ctid}.
 */
public final class Newest {
    private Newest() {
    }

    /**
     * Returns a subquery for a lateral join. It selects the columns of the row, and its ctid as {@code place}.
     *
     * @param key the columns of the index before the era, in order, separated by a comma and a space
     * @param sought the same number of expressions, separated likewise
     */
    public static String of(String table, String key, String sought) {
        return "(" + select(table, key, sought, ", v.*") + ")";
    }

    /** Like {@link #of}, but with only these columns beside the place. PostgreSQL prepares each one for each execution, even if unused. */
    public static String narrow(String table, String key, String sought, String... columns) {
        return "(" + select(table, key, sought, Arrays.stream(columns).map(column -> ", v." + column).collect(Collectors.joining())) + ")";
    }

    /** Like {@link #of}, but locks the row and waits if another transaction holds it. */
    public static String locked(String table, String key, String sought, String lock) {
        return "(" + select(table, key, sought, ", v.*") + " " + lock + ")";
    }

    private static String select(String table, String key, String sought, String selected) {
        String columns = Arrays.stream(key.split(", ")).map(column -> "v." + column).collect(Collectors.joining(", "));
        return "select v.ctid as place%s from %s v where (%s) = (%s) order by v.era desc limit 1".formatted(selected, table, columns, sought);
    }
}
