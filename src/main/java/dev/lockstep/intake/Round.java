package dev.lockstep.intake;

import dev.lockstep.intake.IntakeScan.Waiting;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * The rows that are moved before the next scan. The queues take turns row by row, so a bulk to one holds no other back.
 *
 * @param next by queue, the id of its first row that has to wait for a later round
 */
@NullMarked
record Round(List<Place> rows, Map<Long, Long> next) {
    static final int MAX_ROWS = 1000;
    /** Unless a single row has more. */
    static final long MAX_BYTES = 8L * 1024 * 1024;

    /** The key of a row. */
    record Place(long queueId, long id) {
    }

    static Round of(List<Waiting> queues) {
        List<Place> rows = new ArrayList<>();
        Map<Long, Long> next = new LinkedHashMap<>();
        long bytes = 0;
        int longest = queues.stream().mapToInt(queue -> queue.ids().size()).max().orElse(0);
        for (int i = 0; i < longest; i++) {
            for (Waiting queue : queues) {
                if (i >= queue.ids().size() || next.containsKey(queue.id())) {
                    continue;
                }
                long size = queue.sizes().get(i);
                if (rows.isEmpty() || i < queue.share() && rows.size() < MAX_ROWS && bytes + size <= MAX_BYTES) {
                    rows.add(new Place(queue.id(), queue.ids().get(i)));
                    bytes += size;
                } else {
                    next.put(queue.id(), queue.ids().get(i));
                }
            }
        }
        return new Round(rows, next);
    }
}
