package dev.lockstep.deadletter;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Makes a reason readable. A number that all its errors have, such as the 550 of a mail server, says what went wrong. */
@NullMarked
final class ReasonLabel {
    private static final Pattern SPACE = Pattern.compile("\\s+");
    private static final Pattern NUMBER = Pattern.compile("\\b[0-9]+\\b");

    private ReasonLabel() {
    }

    /** The reason with the numbers in each word that is the same in all errors. */
    static String of(String reason, List<@Nullable String> errors) {
        String[] words = SPACE.split(reason, -1);
        List<String[]> all = errors.stream().distinct()
            .map(error -> SPACE.split(error == null ? "" : error.strip(), words.length + 1)).toList();
        return IntStream.range(0, words.length).mapToObj(place -> {
            Set<String> found = all.stream().map(error -> place < error.length ? error[place] : "").collect(Collectors.toSet());
            String word = found.iterator().next();
            return found.size() == 1 && NUMBER.matcher(word).replaceAll("<n>").equals(words[place]) ? word : words[place];
        }).collect(Collectors.joining(" "));
    }
}
