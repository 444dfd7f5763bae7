package dev.lockstep.deadletter;

import dev.lockstep.platform.json.WireTime;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Why messages are dead letters, over all queues.
 *
 * @param sample how many of the newest dead letters were read; {@code total} is how many the filter has
 * @param reasons the most frequent ones first
 * @param distinctReasons how many reasons the sample has, including those beyond the limit
 * @param errors the different errors of the sample, the most frequent first; empty unless the filter names a reason
 * @param distinctErrors how many of those there are, including those beyond the limit
 */
public record DeadLetterReasons(long total, int sample, List<Reason> reasons, int distinctReasons, List<CoveredError> errors,
                                long distinctErrors) {
    /** A group of dead letters whose errors also match after the point where their reason is cut off. */
    public record CoveredError(String example, long count) {
    }

    /** A dead letter. */
    record Failure(String queue, String group, String reason, String error, Instant failedAt) {
        private String day() {
            return WireTime.millis(failedAt).substring(0, "yyyy-mm-dd".length());
        }
    }

    /**
     * Dead letters with the same reason.
     *
     * @param reason the error without the ids, dates, e-mail addresses and numbers that differ from one message to the next
     * @param queues where they are, the most frequent first
     * @param example the newest error as it was written
     * @param days the days (UTC) on which they were written, in order; days without any are left out
     * @param label the reason for people: it has the words back that all its errors share
     */
    public record Reason(String reason, long count, String firstAt, String lastAt, List<Place> queues, String example, List<Day> days,
                         String label) {
        private static Reason of(String reason, List<Failure> newestFirst) {
            Map<Place, Long> places = tally(newestFirst, failure -> new Place(failure.queue(), failure.group(), 0));
            return new Reason(reason, newestFirst.size(), WireTime.millis(newestFirst.get(newestFirst.size() - 1).failedAt()),
                WireTime.millis(newestFirst.get(0).failedAt()),
                places.entrySet().stream().map(place -> new Place(place.getKey().queue(), place.getKey().consumerGroup(), place.getValue()))
                    .sorted(Comparator.comparingLong(Place::count).reversed().thenComparing(Place::queue).thenComparing(Place::consumerGroup))
                    .toList(),
                newestFirst.get(0).error(),
                new TreeMap<>(tally(newestFirst, Failure::day)).entrySet().stream().map(day -> new Day(day.getKey(), day.getValue())).toList(),
                ReasonLabel.of(reason, newestFirst.stream().map(Failure::error).toList()));
        }
    }

    /** A group on a queue. */
    public record Place(String queue, String consumerGroup, long count) {
    }

    public record Day(String day, long count) {
    }

    static DeadLetterReasons of(long total, List<Failure> newestFirst, long limit) {
        Map<String, List<Failure>> byReason = newestFirst.stream().collect(Collectors.groupingBy(Failure::reason));
        return new DeadLetterReasons(total, newestFirst.size(), byReason
            .entrySet().stream().map(reason -> Reason.of(reason.getKey(), reason.getValue()))
            .sorted(Comparator.comparingLong(Reason::count).reversed().thenComparing(Reason::reason)).limit(limit).toList(),
            byReason.size(), List.of(), 0);
    }

    DeadLetterReasons withErrors(List<CoveredError> mostFrequent, long distinct) {
        return new DeadLetterReasons(total, sample, reasons, distinctReasons, mostFrequent, distinct);
    }

    private static <K> Map<K, Long> tally(List<Failure> failures, Function<Failure, K> key) {
        return failures.stream().collect(Collectors.groupingBy(key, Collectors.counting()));
    }
}
