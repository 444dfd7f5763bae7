package dev.lockstep.run;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The options that the user has given the server's JVM. They win over the launcher's. Their order does not ensure that: the JVM reads
 * some variables before the command line, prefers {@code -Xmx} to any percentage, and refuses sizes that contradict each other.
 */
@NullMarked
final class UserJvmOptions {
    private static final Pattern WORD = Pattern.compile("(?:\"[^\"]*\"|'[^']*'|\\S)++");
    private static final Pattern QUOTED = Pattern.compile("([\"'])(.*?)\\1");
    private static final Pattern FILE = Pattern.compile("(@|-XX:VMOptionsFile=|-XX:Flags=)(.+)");
    private static final Pattern NAME = Pattern.compile("(-D[^=]+).*|-XX:[+-]?(\\w+).*");
    private static final Pattern HEAP_LIMIT = Pattern.compile("(-Xmx|-XX:MaxHeapSize=|-XX:MaxRAM(Percentage|Fraction)=).*");
    private static final Pattern INITIAL_HEAP = Pattern.compile("(-Xms|-XX:(Initial|Min)HeapSize=|-XX:InitialRAM\\w+=).*");
    private static final Pattern SIZE = Pattern.compile("(?:-Xm[sx]|-XX:\\w+HeapSize=)(\\d+)([kmgtKMGT]?)");

    private final List<String> options;

    /** The options are in the order in which the JVM reads them. */
    UserJvmOptions(List<String> given) {
        options = given.stream().flatMap(option -> Stream.concat(Stream.of(option), optionsInFile(option))).toList();
    }

    static List<String> words(String line) {
        return WORD.matcher(line).results().map(word -> QUOTED.matcher(word.group()).replaceAll("$2")).toList();
    }

    private static Stream<String> optionsInFile(String option) {
        Matcher file = FILE.matcher(option);
        if (!file.matches()) {
            return Stream.empty();
        }
        try {
            // a pipe could be read only once
            Path path = Path.of(file.group(2));
            String text = Files.isRegularFile(path) ? Files.readString(path, StandardCharsets.ISO_8859_1) : "";
            return words(text.replaceAll("(?m)(^|\\s)#.*", " ")).stream()
                .map(word -> file.group(1).equals("-XX:Flags=") ? "-XX:" + word : word);
        } catch (IOException | InvalidPathException reportedByTheJvm) {
            return Stream.empty();
        }
    }

    boolean has(Pattern kind) {
        return options.stream().anyMatch(kind.asPredicate());
    }

    /** Returns the defaults without those that the user's options replace, and with sizes of the heap that fit the user's. */
    List<String> remainingDefaults(List<String> defaults) {
        return defaults.stream().filter(option -> options.stream().noneMatch(given -> replaces(given, option))).map(this::fitToHeap)
            .toList();
    }

    private static boolean replaces(String given, String option) {
        return Stream.of(HEAP_LIMIT, INITIAL_HEAP).anyMatch(kind -> kind.matcher(given).matches() && kind.matcher(option).matches())
            || given.startsWith("-XX:MaxRAM=") && option.startsWith("-Xmx") || name(given).equals(name(option));
    }

    private static String name(String option) {
        return NAME.matcher(option).replaceFirst("$1$2");
    }

    private String fitToHeap(String option) {
        return bytes(option).flatMap(own -> HEAP_LIMIT.matcher(option).matches()
            ? lastSize(INITIAL_HEAP).filter(initial -> initial.compareTo(own) > 0).map(initial -> "-Xmx" + initial)
            : lastSize(HEAP_LIMIT).filter(limit -> limit.compareTo(own) < 0).map(limit -> "-Xms" + limit)).orElse(option);
    }

    private Optional<BigInteger> lastSize(Pattern kind) {
        return options.stream().filter(kind.asMatchPredicate()).flatMap(option -> bytes(option).stream()).reduce((earlier, later) -> later);
    }

    private static Optional<BigInteger> bytes(String option) {
        return Optional.of(SIZE.matcher(option)).filter(Matcher::matches).map(size -> new BigInteger(size.group(1))
            .shiftLeft(10 * List.of("", "k", "m", "g", "t").indexOf(size.group(2).toLowerCase(Locale.ROOT))));
    }
}
