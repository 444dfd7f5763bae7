package dev.lockstep.step;

import java.lang.annotation.Annotation;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Warns of settings that are valid, but probably mistyped. Lockstep's server and libraries call this class; applications need not. It
 * changes and rejects nothing, and logs each warning once to the logger {@code dev.lockstep.settings}.
 */
@NullMarked
public final class Typos {
    private static final System.Logger LOG = System.getLogger("dev.lockstep.settings");
    /** An application may compute its names, and must not fill its log or its memory with warnings. */
    private static final int MAX_WARNINGS = 1000;
    private static final Set<String> LOGGED = ConcurrentHashMap.newKeySet();

    private Typos() {
    }

    /** Checks a name that creates something on first use. {@code kind} says what it creates, such as {@code queue} or {@code group}. */
    public static void checkName(String kind, @Nullable String name) {
        if (name != null && LOGGED.size() < MAX_WARNINGS) {
            MistypedName.warning(kind, name).ifPresent(Typos::warn);
        }
    }

    /** Checks a duration that counts as milliseconds if it has no unit. */
    public static void checkDuration(String setting, String value) {
        String number = value.strip();
        if (number.matches("\\+?0*[1-9][0-9]*")) {
            warn(setting + " is " + number + ", which means " + number + " milliseconds. Did you mean " + number + "s? Otherwise write "
                + number + "ms");
        }
    }

    /**
     * Checks the properties that override the annotations of a class, such as {@code com.example.Billing/QueueHandler/concurrency}.
     *
     * @param names the names of all properties of the application
     * @param values looks a property up in the same way as the code that reads the options
     */
    public static void checkOptions(Class<?> type, List<Class<? extends Annotation>> annotations, Iterable<String> names,
                                    Function<String, Optional<String>> values) {
        try {
            new MistypedOptions(type, annotations, values).warnings(names).forEach(Typos::warn);
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "The properties of " + type.getName() + " could not be checked", e);
        }
    }

    /** Reports a setting that has no effect. {@code meant} is a known one that resembles it. */
    public static void reportUnknown(String setting, Optional<String> meant) {
        warn(setting + " is unknown, and Lockstep ignores it" + meant.map(known -> ". Did you mean " + known + "?").orElse(""));
    }

    /** Counts the letters that are missing, added, wrong, or swapped with the next one. */
    public static int slips(String a, String b) {
        int[][] slips = new int[a.length() + 1][b.length() + 1];
        Arrays.setAll(slips[0], j -> j);
        for (int i = 1; i <= a.length(); i++) {
            slips[i][0] = i;
            for (int j = 1; j <= b.length(); j++) {
                int replaced = slips[i - 1][j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
                slips[i][j] = Math.min(replaced, Math.min(slips[i - 1][j], slips[i][j - 1]) + 1);
                if (i > 1 && j > 1 && a.charAt(i - 1) == b.charAt(j - 2) && a.charAt(i - 2) == b.charAt(j - 1)) {
                    slips[i][j] = Math.min(slips[i][j], slips[i - 2][j - 2] + 1);
                }
            }
        }
        return slips[a.length()][b.length()];
    }

    static void warn(String text) {
        String warning = MistypedName.visible(text);
        if (LOGGED.size() < MAX_WARNINGS && LOGGED.add(warning)) {
            LOG.log(System.Logger.Level.WARNING, warning);
        }
    }
}
