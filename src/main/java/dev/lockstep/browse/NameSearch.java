package dev.lockstep.browse;

import dev.lockstep.platform.Names;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Finds a part of a name in any letter case. The database's {@code lower} knows only ASCII in the collation that names have. */
@NullMarked
final class NameSearch {
    private NameSearch() {
    }

    /** The regular expression for PostgreSQL's {@code ~}; null for null. */
    static @Nullable String pattern(@Nullable String text) {
        // what is longer than any name finds nothing either way
        return text == null ? null
            : text.codePoints().limit(Names.BUDGET_BYTES + 1).mapToObj(NameSearch::inAnyCase).collect(Collectors.joining());
    }

    private static String inAnyCase(int character) {
        if (character < 128 && !Character.isLetterOrDigit(character)) {
            return "\\" + Character.toString(character);
        }
        int upper = Character.toUpperCase(character);
        return IntStream.of(character, upper, Character.toLowerCase(upper)).distinct().mapToObj(Character::toString)
            .collect(Collectors.joining("|", "(?:", ")"));
    }
}
