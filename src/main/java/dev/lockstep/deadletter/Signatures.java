package dev.lockstep.deadletter;

import dev.lockstep.platform.json.WireTime;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Counts dead letters by the signatures of their errors. */
@NullMarked
public final class Signatures {
    private static final int MAX_SIGNATURES = 8;

    private static final double THOUSANDTHS = 1000.0;

    private Signatures() {
    }

    /** A dead letter without its message. {@code bytes} are those of the stored payload. */
    record Failure(String reason, String group, long retryCount, Instant failedAt, long bytes) {
    }

    /**
     * The errors of a queue's newest dead letters.
     *
     * @param rowsNow dead letters of the queue
     * @param sample how many of them were read
     * @param avgBytes of their stored payloads
     */
    public record Reasons(String queue, long rowsNow, int sample, List<Long> retryCounts, List<String> groups, String oldest, String newest,
                          long avgBytes, List<Signature> signatures, List<Day> byDay) {
        static Reasons of(String queue, long rowsNow, List<Failure> sample) {
            return new Reasons(queue, rowsNow, sample.size(),
                sample.stream().map(Failure::retryCount).distinct().sorted().toList(),
                sample.stream().map(Failure::group).distinct().sorted().toList(),
                WireTime.millis(sample.stream().map(Failure::failedAt).min(Comparator.naturalOrder()).orElse(null)),
                WireTime.millis(sample.stream().map(Failure::failedAt).max(Comparator.naturalOrder()).orElse(null)),
                Math.round(sample.stream().mapToLong(Failure::bytes).average().orElse(0)), Signatures.signatures(sample),
                count(sample, failure -> WireTime.millis(failure.failedAt()).substring(0, "yyyy-mm-dd".length())).entrySet().stream()
                    .map(day -> new Day(day.getKey(), day.getValue())).toList());
        }
    }

    /** @param share of the sample, to three decimals */
    public record Signature(String text, long n, double share) {
    }

    /** Dead letters of the sample that were written on a day (UTC). */
    public record Day(String day, long n) {
    }

    /** The most frequent ones first. */
    public static List<Signature> signatures(List<Failure> sample) {
        return count(sample, Failure::reason).entrySet().stream()
            .sorted(Map.Entry.<String, Long>comparingByValue().reversed().thenComparing(Map.Entry.comparingByKey()))
            .limit(MAX_SIGNATURES)
            .map(entry -> new Signature(entry.getKey(), entry.getValue(),
                Math.round(entry.getValue() * THOUSANDTHS / sample.size()) / THOUSANDTHS))
            .toList();
    }

    private static Map<String, Long> count(List<Failure> sample, Function<Failure, String> key) {
        return sample.stream().collect(Collectors.groupingBy(key, TreeMap::new, Collectors.counting()));
    }
}
