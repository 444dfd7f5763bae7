package dev.lockstep.platform.input;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Recognizes the parameters and fields by which people try to make a {@link Destructive} call do less. */
@NullMarked
final class Narrowing {
    private static final String TARGETS = "queue topic partition group consumer subscription tenant cell namespace task key prefix message "
        + "transaction txn offset position lease handler target destination dest payload metadata beginning earliest";
    private static final String FILTERS = "filter where match pattern search query contains status state error attempt retries only except "
        + "exclude keep if unless empty unused expect expected version limit count max min first last oldest newest batch";
    private static final String TIMES = "from to since until till before after older newer age time timestamp ts date at start end expires "
        + "expiry duration for ttl timeout delay period length ms millis secs seconds mins minutes hours days";
    private static final String TRIALS = "dry dryrun preview simulate whatif noop";
    private static final String COMPOUNDS = "consumergroup queuename groupname groupid partitionname messageid olderthan newerthan toend "
        + "onlyfailedgroup";
    /** These narrow a call also as one word of a name, as in {@code olderThanDays}. */
    private static final List<String> WORDS = List.of(String.join(" ", TARGETS, FILTERS, TIMES, TRIALS, COMPOUNDS).split(" "));
    /** These do so only alone: a {@code requestId} is harmless. */
    private static final Set<String> NAMES = Set.of("id", "ids", "dlqid", "dlqids", "name", "names", "q", "n", "ns", "text", "data", "test",
        "check", "form");
    /** A shorter word with a slip is another word. */
    private static final int SHORTEST_MISSPELT = 5;

    private Narrowing() {
    }

    /** Whether the name is that of a target, a filter, a time, a duration or a dry run, however it is spelt. */
    static boolean isName(String name) {
        String plain = Spelling.plain(name);
        return NAMES.contains(plain) || isWord(plain) || Spelling.words(name).stream().anyMatch(Narrowing::isWord);
    }

    private static boolean isWord(String typed) {
        return WORDS.stream().anyMatch(word -> word.length() < SHORTEST_MISSPELT ? typed.equals(word) || typed.equals(word + "s")
            : Spelling.resembles(typed, word));
    }

    /** Whether the value asks for what the call does anyway: it turns a dry run off, or repeats a name of the path. */
    static boolean changesNothing(String name, String value, Map<String, String> path) {
        String plain = Spelling.plain(name);
        return plain.equals("dryrun") && !Booleans.parse(value).orElse(true)
            || path.entrySet().stream().anyMatch(part -> plain.contains(Spelling.plain(part.getKey())) && part.getValue().equals(value));
    }
}
