package dev.lockstep.intake;

import dev.lockstep.intake.IntakeRow.Lane;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Divides rows of the intake among transactions. Those of a lane stay in their order. */
@NullMarked
final class IntakeBatches {
    private IntakeBatches() {
    }

    /**
     * One batch for most rows of an origin. A lane that has failed gets its own, so that it does not make the others fail again.
     * Without a dedup window a repeated transactionId begins a new batch, because inside one it would count as a duplicate.
     */
    static List<List<IntakeRow>> of(List<IntakeRow> rows, ToIntFunction<Lane> failures) {
        List<List<IntakeRow>> batches = new ArrayList<>();
        Map<List<Object>, List<IntakeRow>> open = new HashMap<>();
        Set<List<Object>> ids = new HashSet<>();
        for (IntakeRow row : rows) {
            String id = row.deduplicates() || row.pushed() == null ? null : row.pushed().transactionId();
            if (id != null && !ids.add(List.of(row.lane(), id))) {
                open.clear();
                ids.clear();
                ids.add(List.of(row.lane(), id));
            }
            open.computeIfAbsent(List.of(row.origin(), Optional.of(row.lane()).filter(lane -> failures.applyAsInt(lane) > 0)), any -> {
                batches.add(new ArrayList<>());
                return batches.get(batches.size() - 1);
            }).add(row);
        }
        return batches;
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
