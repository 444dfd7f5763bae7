package dev.lockstep.step;

import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Finds stray characters that a properties file or an environment variable can leave in a name, such as quotes or spaces. */
@NullMarked
final class MistypedName {
    /** A comma in these kinds of names suggests an attempt to list several. Other names may be prose with commas. */
    private static final Set<String> LISTED = Set.of("queue", "topic", "group");
    private static final Pattern INVISIBLE = Pattern.compile("[\\p{Z}\\p{Cc}\\p{Cf}&&[^ ]]");
    private static final Pattern EDGES = Pattern.compile("\\A[\\p{Z}\\p{Cc}\\p{Cf}]++|[\\p{Z}\\p{Cc}\\p{Cf}]++\\z");
    private static final Pattern COMMENT = Pattern.compile("\\s#\\s.*");
    private static final Pattern QUOTED = Pattern.compile("\\A([\"'])(.*)\\1\\z");
    /** The server rejects a name of this length anyway. */
    private static final int TOO_LONG = 2000;

    private MistypedName() {
    }

    static Optional<String> warning(String kind, String name) {
        if (isPlain(name) || name.length() >= TOO_LONG) {
            return Optional.empty();
        }
        String subject = "The " + kind + " \"" + name + "\" ";
        if (LISTED.contains(kind) && name.contains(",")) {
            return Optional.of(subject + "is one " + kind + " with a comma in its name, not a list. Did you mean "
                + Stream.of(name.split(",", -1)).map(MistypedName::bare).filter(part -> !part.isEmpty()).map(part -> "\"" + part + "\"")
                    .collect(Collectors.joining(" and ")) + "? Then declare each separately");
        }
        String meant = bare(name);
        return meant.equals(name) ? Optional.empty() : Optional.of(subject + "is a " + kind + " of its own, because whitespace, quotes and"
            + " comments are part of a name. Did you mean \"" + meant + "\"?");
    }

    /** The client checks the names of each call, so an ordinary name must not need a regular expression. */
    private static boolean isPlain(String name) {
        for (int i = 0; i < name.length(); i++) {
            if (name.charAt(i) <= ',' || name.charAt(i) > '~') {
                return false;
            }
        }
        return true;
    }

    private static String bare(String name) {
        String trimmed = EDGES.matcher(COMMENT.matcher(name).replaceFirst("")).replaceAll("");
        return QUOTED.matcher(trimmed).replaceFirst("$2");
    }

    /** Spells out the characters that a log would hide, or that would end its line. */
    static String visible(String text) {
        return INVISIBLE.matcher(text).replaceAll(found -> String.format("<U+%04X>", found.group().codePointAt(0)));
    }
}
