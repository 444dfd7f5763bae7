package dev.lockstep.platform.json;

import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.input.Destructive;
import dev.lockstep.platform.input.Spelling;
import dev.lockstep.platform.input.Warnings;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The fields of an object, or the parameters of a query, that a route uses. Others get a warning. They get a refusal if they differ from a
 * known name only in case and separators, or if they would narrow a {@link Destructive} call.
 */
@NullMarked
public final class KnownNames {
    private final String what;
    private final Set<String> names;
    /** Made when it is first needed, because some routes make their names for each call. */
    private volatile @Nullable Set<String> plainNames;
    private final Map<String, String> advice;

    private KnownNames(String what, Collection<String> names, Map<String, String> advice) {
        this.what = what;
        this.names = new LinkedHashSet<>(names);
        this.advice = advice;
    }

    /** The names of something, such as "field of a step". */
    public static KnownNames of(String what, String... names) {
        return of(what, List.of(names));
    }

    /** The same for a list. */
    public static KnownNames of(String what, Collection<String> names) {
        return new KnownNames(what, names, Map.of());
    }

    /** These names and more. */
    public KnownNames and(String... more) {
        return new KnownNames(what, Stream.concat(names.stream(), Stream.of(more)).toList(), advice);
    }

    /** Says what to do instead of using some unknown names. Misspellings need no advice. */
    public KnownNames advising(String instead, String... unknown) {
        Map<String, String> more = new HashMap<>(advice);
        Stream.of(unknown).forEach(name -> more.put(Spelling.plain(name), instead));
        return new KnownNames(what, names, more);
    }

    /** Checks the fields of a value, if it is an object. */
    public void check(JsonValue object) {
        if (object.is(JsonValue.Kind.OBJECT)) {
            check(object.fields());
        }
    }

    /**
     * Checks the fields of an object.
     *
     * @throws Refusal bad_request if a field must not be ignored
     */
    public void check(Map<String, JsonValue> fields) {
        fields.forEach((name, value) -> {
            if (!names.contains(name)) {
                unknown(name, value.is(JsonValue.Kind.NULL) ? null : () -> value.is(JsonValue.Kind.STRING) ? value.string() : value.text());
            }
        });
    }

    /** The same for a query. Of several values of a parameter, routes use the first. */
    public void checkQuery(Map<String, List<String>> query) {
        query.forEach((name, values) -> {
            if (!names.contains(name)) {
                unknown(name, () -> String.join(",", values));
            } else if (values.size() > 1 && values.stream().distinct().count() > 1) {
                repeated(name);
            }
        });
    }

    private static void repeated(String name) {
        Warnings warnings = Warnings.current();
        if (warnings != null && warnings.isDestructive()) {
            throw new Refusal(ErrorCode.BAD_REQUEST, name + " has several values; make one call for each");
        }
        Warnings.add(name + " has several values, and only the first one counts");
    }

    private void unknown(String typed, @Nullable Supplier<String> value) {
        Warnings warnings = Warnings.current();
        if (warnings == null || typed.isEmpty()) {
            return;
        }
        String name = Warnings.shown(typed);
        if (plainNames().contains(Spelling.plain(name))) {
            throw new Refusal(ErrorCode.BAD_REQUEST, name + " is no " + what + "; " + instead(name));
        }
        if (value != null && warnings.isDestructive() && warnings.mustNotIgnore(name, value.get(), names)) {
            throw new Refusal(ErrorCode.BAD_REQUEST, name + " is no " + what + ", and without it the call could do more than you want; "
                + instead(name));
        }
        if (warnings.isNews(what + name)) {
            Warnings.add(name + " is no " + what + " and was ignored; " + instead(name));
        }
    }

    private Set<String> plainNames() {
        Set<String> plain = plainNames;
        if (plain == null) {
            plain = names.stream().map(Spelling::plain).collect(Collectors.toSet());
            plainNames = plain;
        }
        return plain;
    }

    private String instead(String name) {
        String plain = Spelling.plain(name);
        return Optional.ofNullable(advice.get(plain))
            .or(() -> Spelling.meant(name, names)
                .or(() -> names.stream().filter(known -> Spelling.words(known).contains(plain)).findFirst())
                .map(known -> "did you mean " + known + "?"))
            .orElse(names.isEmpty() ? "it takes none there" : "/openapi lists the known ones");
    }
}
