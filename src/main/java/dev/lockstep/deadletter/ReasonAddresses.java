package dev.lockstep.deadletter;

import dev.lockstep.platform.database.Sql;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Takes e-mail addresses out of reasons. The column {@code reason} of a dead letter still has them. */
@NullMarked
final class ReasonAddresses {
    private static final String MARK = "<email>";
    /** Where reasons are cut. */
    private static final int LENGTH = 120;

    /** Numbers and ids in an address have been replaced before. */
    private static final String ADDRESS = "(?:[[:alnum:]._+-]|<(?:n|id|date)>)+@(?:(?:[[:alnum:]-]|<(?:n|id)>)+\\.)+[[:alpha:]]{2,}";

    /** What the column would have if it were not cut: where that is, depends on the length of the address. */
    private static final String UNCUT = """
        btrim(regexp_replace(regexp_replace(regexp_replace(regexp_replace(%s,
          '[[:xdigit:]]{8}(-[[:xdigit:]]{4}){3}-[[:xdigit:]]{12}|\\y[[:xdigit:]]{20,}\\y', '<id>', 'g'),
          '\\y\\d{4}-\\d{2}-\\d{2}([T ][\\d:.]+(Z|[+-]\\d{2}:?\\d{2})?)?', '<date>', 'g'), '\\y\\d+\\y', '<n>', 'g'), '\\s+', ' ', 'g'))""";

    /** The reason of the dead letter {@code d}. */
    static final String SQL = Sql.of("""
        case when strpos(left(d.error, 1000), '@') > 0
          then left(regexp_replace(case when length(d.reason) < ${length} then d.reason else ${uncut} end, '${address}', '${mark}',
              'g'), ${length})
          else d.reason end""")
        .with("length", LENGTH)
        .with("uncut", UNCUT.formatted("left(d.error, 1000)"))
        .with("address", ADDRESS)
        .with("mark", MARK)
        .text();

    private ReasonAddresses() {
    }

    /** Returns SQL that normalizes a text like a reason, but does not truncate it. */
    static String uncut(String text) {
        return Sql.of("regexp_replace(${uncut}, '${address}', '${mark}', 'g')")
            .with("uncut", UNCUT.formatted(text))
            .with("address", ADDRESS)
            .with("mark", MARK)
            .text();
    }

    /**
     * How the column begins for the dead letters that have this reason by {@link #SQL} alone, which is slow. Null if none can: the reason
     * has no address, and is not cut where one might begin.
     */
    static @Nullable String start(String reason) {
        if (reason.contains(MARK)) {
            return reason.substring(0, reason.indexOf(MARK));
        }
        return reason.codePointCount(0, reason.length()) < LENGTH ? null
            : reason.substring(0, reason.offsetByCodePoints(0, LENGTH - MARK.length()));
    }
}
