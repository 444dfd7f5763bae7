package dev.lockstep.platform.input;

import dev.lockstep.step.Typos;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Compares names as people mistype them. */
@NullMarked
public final class Spelling {
    private static final Pattern NO_LETTER = Pattern.compile("[^\\p{L}\\p{N}]");
    private static final Pattern BETWEEN_WORDS = Pattern.compile("[^\\p{L}]+|(?<=\\p{Ll})(?=\\p{Lu})");
    /** A name may have one slip for so many letters. */
    private static final int LETTERS_PER_SLIP = 4;
    private static final int MAX_SLIPS = 2;

    private Spelling() {
    }

    /** The name in lower case, without what separates its words. */
    public static String plain(String name) {
        return NO_LETTER.matcher(name).replaceAll("").toLowerCase(Locale.ROOT);
    }

    /** The words of a name in camel case, snake case or the like, in lower case. */
    public static List<String> words(String name) {
        return BETWEEN_WORDS.splitAsStream(name).map(word -> word.toLowerCase(Locale.ROOT)).toList();
    }

    /** The known name of which the typed one is a misspelling. */
    public static Optional<String> meant(String typed, Collection<String> known) {
        String plain = plain(typed);
        return known.stream().filter(name -> resembles(plain, plain(name)))
            .min(Comparator.comparingInt(name -> Typos.slips(plain, plain(name))));
    }

    /** Whether a plain name is another one, or that with a few slips. */
    static boolean resembles(String typed, String known) {
        int allowed = Math.min(MAX_SLIPS, known.length() / LETTERS_PER_SLIP);
        return Math.abs(typed.length() - known.length()) <= allowed && Typos.slips(typed, known) <= allowed;
    }
}
