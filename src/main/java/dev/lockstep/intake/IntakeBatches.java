package dev.lockstep.intake;

import dev.lockstep.intake.IntakeRow.Lane;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Divides rows of the intake among transactions. Those of a lane stay in their order. */
@NullMarked
final class IntakeBatches {
    private IntakeBatches() {
    }

    /**
     * One batch for most rows of an origin. Those of queues with a bulk come in a later one. A lane that has failed gets its own, so that
     * it does not make the others fail again.
     */
    static List<List<IntakeRow>> of(List<IntakeRow> rows, Set<Long> withBulk, ToIntFunction<Lane> failures) {
        return Stream.of(false, true).flatMap(isBulk -> rows.stream().filter(row -> withBulk.contains(row.queueId()) == isBulk)
            .collect(Collectors.groupingBy(
                row -> List.of(row.origin(), Optional.of(row.lane()).filter(lane -> failures.applyAsInt(lane) > 0)),
                LinkedHashMap::new, Collectors.toList())).values().stream()).toList();
    }

    /**
     * Halves the lanes of a batch.
     *
     * @param splitsLane whether to halve the rows of a single lane too
     */
    static List<List<IntakeRow>> halves(List<IntakeRow> batch, boolean splitsLane) {
        List<Lane> lanes = batch.stream().map(IntakeRow::lane).distinct().toList();
        if (lanes.size() > 1) {
            Set<Lane> first = Set.copyOf(lanes.subList(0, lanes.size() / 2));
            return List.copyOf(batch.stream().collect(Collectors.partitioningBy(row -> !first.contains(row.lane()))).values());
        }
        int middle = batch.size() / 2;
        return splitsLane && middle > 0 ? List.of(batch.subList(0, middle), batch.subList(middle, batch.size())) : List.of(batch);
    }
}
