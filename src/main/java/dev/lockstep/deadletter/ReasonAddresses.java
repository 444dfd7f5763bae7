package dev.lockstep.deadletter;

import org.jspecify.annotations.NullMarked;

/** Takes e-mail addresses out of reasons. The column {@code reason} of a dead letter still has them. */
@NullMarked
final class ReasonAddresses {
    /** Numbers and ids in an address have been replaced before. */
    private static final String ADDRESS = "(?:[[:alnum:]._+-]|<(?:n|id|date)>)+@(?:(?:[[:alnum:]-]|<(?:n|id)>)+\\.)+[[:alpha:]]{2,}";

    /** What the column would have if it were not cut: where that is, depends on the length of the address. */
    private static final String UNCUT = """
        btrim(regexp_replace(regexp_replace(regexp_replace(regexp_replace(left(d.error, 1000),
          '[[:xdigit:]]{8}(-[[:xdigit:]]{4}){3}-[[:xdigit:]]{12}|\\y[[:xdigit:]]{20,}\\y', '<id>', 'g'),
          '\\y\\d{4}-\\d{2}-\\d{2}([T ][\\d:.]+(Z|[+-]\\d{2}:?\\d{2})?)?', '<date>', 'g'), '\\y\\d+\\y', '<n>', 'g'), '\\s+', ' ', 'g'))""";

    /** The reason of the dead letter {@code d}. */
    static final String SQL = """
        case when strpos(left(d.error, 1000), '@') > 0
          then left(regexp_replace(case when length(d.reason) < 120 then d.reason else %s end, '%s', '<email>', 'g'), 120)
          else d.reason end""".formatted(UNCUT, ADDRESS);

    private ReasonAddresses() {
    }
}
