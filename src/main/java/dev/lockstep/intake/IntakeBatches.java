package dev.lockstep.intake;

import dev.lockstep.intake.IntakeRow.Destination;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Divides rows of the intake among transactions. Those of a destination stay in their order. */
@NullMarked
final class IntakeBatches {
    private IntakeBatches() {
    }

    /**
     * One batch for most rows of an origin. Those of queues with a bulk come in a later one. A destination that has failed gets its own, so
     * that it does not make the others fail again.
     */
    static List<List<IntakeRow>> of(List<IntakeRow> rows, Set<Long> withBulk, ToIntFunction<Destination> failures) {
        return Stream.of(false, true).flatMap(isBulk -> rows.stream().filter(row -> withBulk.contains(row.queueId()) == isBulk)
            .collect(Collectors.groupingBy(
                row -> List.of(row.origin(), Optional.of(row.destination()).filter(destination -> failures.applyAsInt(destination) > 0)),
                LinkedHashMap::new, Collectors.toList())).values().stream()).toList();
    }

    /**
     * Halves the destinations of a batch.
     *
     * @param splitsDestination whether to halve the rows of a single destination too
     */
    static List<List<IntakeRow>> halves(List<IntakeRow> batch, boolean splitsDestination) {
        List<Destination> destinations = batch.stream().map(IntakeRow::destination).distinct().toList();
        if (destinations.size() > 1) {
            Set<Destination> first = Set.copyOf(destinations.subList(0, destinations.size() / 2));
            return List.copyOf(batch.stream().collect(Collectors.partitioningBy(row -> !first.contains(row.destination()))).values());
        }
        int middle = batch.size() / 2;
        return splitsDestination && middle > 0 ? List.of(batch.subList(0, middle), batch.subList(middle, batch.size())) : List.of(batch);
    }
}
