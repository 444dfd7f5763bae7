package dev.lockstep.bench;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** The rates of all ways, each with its gap: how many times as fast the fastest way of its kind was under the same load. */
@NullMarked
final class WaysTable {
    private record Cell(String kind, String way, String load, double rate) {
    }

    private final List<Cell> cells = new ArrayList<>();

    void add(String kind, String way, String load, double rate) {
        cells.add(new Cell(kind, way, load, rate));
    }

    /** One row for each way, the worst gap first. */
    String markdown() {
        List<String> loads = cells.stream().map(Cell::load).distinct().toList();
        StringBuilder table = new StringBuilder("| way | kind | worst gap | " + String.join(" | ", loads) + " |\n|---|---|--:|"
            + "--:|".repeat(loads.size()) + "\n");
        List<Cell> worstFirst = cells.stream().sorted(Comparator.comparingDouble(this::gap).reversed()).toList();
        for (String way : worstFirst.stream().map(Cell::way).distinct().toList()) {
            List<Cell> row = worstFirst.stream().filter(cell -> cell.way().equals(way)).toList();
            Cell worst = row.get(0);
            table.append(String.format(Locale.ROOT, "| %s | %s | %.1f |", way, worst.kind(), gap(worst)));
            for (String load : loads) {
                table.append(row.stream().filter(cell -> cell.load().equals(load))
                    .map(cell -> String.format(Locale.ROOT, cell.equals(worst) ? "**%,.0f (%.1f)**" : "%,.0f (%.1f)", cell.rate(),
                        gap(cell)))
                    .collect(Collectors.joining("", " ", " |")));
            }
            table.append('\n');
        }
        return table.toString();
    }

    private double gap(Cell cell) {
        return cells.stream().filter(other -> other.kind().equals(cell.kind()) && other.load().equals(cell.load()))
            .mapToDouble(Cell::rate).max().orElseThrow() / cell.rate();
    }
}
