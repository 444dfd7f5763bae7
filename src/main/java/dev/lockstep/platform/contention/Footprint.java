package dev.lockstep.platform.contention;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/**
 * What a call locks, as far as its request says. Equal objects name the same row.
 *
 * @param overwritten the rows in which a later write replaces an earlier one, such as keys
 * @param partitions the rows of the partitions that it appends to
 * @param rows all rows that it locks, including the two kinds above
 * @param isExact false if the rows only tell similar calls, which may or may not need the same locks
 */
@NullMarked
public record Footprint(Set<Object> overwritten, Set<Object> partitions, Set<Object> rows, boolean isExact) {
    static final Footprint UNKNOWN = new Footprint(Set.of(), Set.of(), Set.of(), false);

    private record Row(UUID tenant, Object name) {
    }

    public static Footprint of(UUID tenant, Collection<?> overwritten, Collection<?> others) {
        return of(tenant, overwritten, List.of(), others);
    }

    public static Footprint of(UUID tenant, Collection<?> overwritten, Collection<?> partitions, Collection<?> others) {
        Set<Object> replaced = new HashSet<>();
        overwritten.forEach(name -> replaced.add(new Row(tenant, name)));
        Set<Object> appended = new HashSet<>();
        partitions.forEach(name -> appended.add(new Row(tenant, name)));
        Set<Object> rows = new HashSet<>(replaced);
        rows.addAll(appended);
        others.forEach(name -> rows.add(new Row(tenant, name)));
        return new Footprint(replaced, appended, rows, true);
    }

    public static Footprint overwriting(UUID tenant, Collection<?> rows) {
        return of(tenant, rows, List.of());
    }

    /** For a request that names no rows. */
    static Footprint ofPath(String path) {
        return new Footprint(Set.of(), Set.of(), Set.of(path), false);
    }

    /** Whether a lock that stops the other call stops this one too. */
    boolean covers(Footprint other) {
        return isExact && other.isExact && rows.containsAll(other.rows);
    }
}
