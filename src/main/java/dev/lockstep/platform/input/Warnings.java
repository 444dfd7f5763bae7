package dev.lockstep.platform.input;

import dev.lockstep.platform.error.FailureLog;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What the response to the HTTP request of this thread says about input that had no effect, or another one than its sender may expect.
 * Outside of a request, warnings are dropped.
 */
@NullMarked
public final class Warnings {
    /** A response has no more warnings than these, besides those of its results. */
    static final int MAX_SENTENCES = 100;
    private static final int MAX_SHOWN_CHARACTERS = 64;
    private static final ThreadLocal<@Nullable Warnings> CURRENT = new ThreadLocal<>();
    private static final FailureLog WITHOUT_REQUEST =
        new FailureLog(System.getLogger(Warnings.class.getName()), "An application was warned");

    private final Set<String> sentences = new LinkedHashSet<>();
    private final Map<Integer, String> ofResults = new HashMap<>();
    private final Set<String> subjects = new HashSet<>();
    private final @Nullable Destructive destructive;
    private final Map<String, String> path;

    private Warnings(@Nullable Destructive destructive, Map<String, String> path) {
        this.destructive = destructive;
        this.path = path;
    }

    /**
     * Collects the warnings of this thread until {@link #end}.
     *
     * @param destructive null if the route is not
     * @param path the names in the path of a destructive call, by parameter
     */
    public static Warnings begin(@Nullable Destructive destructive, Map<String, String> path) {
        Warnings warnings = new Warnings(destructive, path);
        CURRENT.set(warnings);
        return warnings;
    }

    /** The thread has finished its part of the request. */
    public static void end() {
        CURRENT.remove();
    }

    /** Adds a sentence to the {@code warnings} of the response. It begins with the name of the parameter or field that it is about. */
    public static void add(String sentence) {
        Warnings warnings = CURRENT.get();
        if (warnings != null && warnings.sentences.size() < MAX_SENTENCES) {
            warnings.sentences.add(sentence);
        }
    }

    /** The same for input that Java callers can give too. They get no response, so the log tells them, at most once a minute. */
    public static void addOrLog(String sentence) {
        if (CURRENT.get() == null) {
            WITHOUT_REQUEST.add(sentence, null);
        }
        add(sentence);
    }

    /** Gives the result with this index a {@code warning}. */
    public static void addToResult(int index, String sentence) {
        Warnings warnings = CURRENT.get();
        if (warnings != null) {
            warnings.ofResults.merge(index, sentence, (first, second) -> first + "; " + second);
        }
    }

    /** A client's text, short enough for a sentence. */
    public static String shown(String text) {
        if (text.length() <= MAX_SHOWN_CHARACTERS) {
            return text;
        }
        return text.substring(0, MAX_SHOWN_CHARACTERS - (Character.isLowSurrogate(text.charAt(MAX_SHOWN_CHARACTERS)) ? 1 : 0)) + "...";
    }

    /** What a parser warns of, apart from the warnings of the current call. */
    public static List<String> of(Runnable parser) {
        Warnings outer = CURRENT.get();
        Warnings warnings = begin(null, Map.of());
        try {
            parser.run();
            return Stream.concat(warnings.sentences.stream(), warnings.ofResults.values().stream()).toList();
        } finally {
            end();
            if (outer != null) {
                CURRENT.set(outer);
            }
        }
    }

    /** Null outside of a request. */
    public static @Nullable Warnings current() {
        return CURRENT.get();
    }

    /** Whether a subject is worth a sentence. All items of a large push may have the same unknown field. */
    public boolean isNews(String subject) {
        return sentences.size() < MAX_SENTENCES && subjects.add(subject);
    }

    public boolean isDestructive() {
        return destructive != null;
    }

    /** Whether the call would do more than it was asked if it ignored this parameter or field. */
    public boolean mustNotIgnore(String name, String value, Collection<String> known) {
        return destructive != null && !Narrowing.changesNothing(name, value, path) && (Narrowing.isName(name)
            || Spelling.meant(name, known).isPresent() || Spelling.meant(name, List.of(destructive.narrowedBy())).isPresent());
    }

    public boolean isEmpty() {
        return sentences.isEmpty() && ofResults.isEmpty();
    }

    public List<String> sentences() {
        return List.copyOf(sentences);
    }

    /** The warning of a result; null if it has none. */
    public @Nullable String ofResult(int index) {
        return ofResults.get(index);
    }
}
