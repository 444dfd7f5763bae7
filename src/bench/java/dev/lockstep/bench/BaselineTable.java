package dev.lockstep.bench;

import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/** This build beside the baseline. A cell with two figures has this build's first, and CPU time is in milliseconds for each message. */
@NullMarked
final class BaselineTable {
    private static final String HEAD = """
        | work | ratio | of single rounds | messages a second | ratio of medians | median ms | server CPU | database CPU | client CPU \
        | compilers % |
        |---|--:|--:|--:|--:|--:|--:|--:|--:|--:|
        """;

    record Round(Totals own, Totals baseline) {
        double ratio() {
            return own.perSecond() / baseline.perSecond();
        }
    }

    private final List<String> lines = new ArrayList<>();

    /** Returns the new line. */
    String add(String work, List<Round> rounds) {
        Result result = Result.of(work, "messages", "baseline", 0, rounds.stream().map(Round::own).reduce(Totals.none(), Totals::plus),
            rounds.stream().map(Round::baseline).reduce(Totals.none(), Totals::plus));
        DoubleSummaryStatistics ratios = rounds.stream().mapToDouble(Round::ratio).summaryStatistics();
        String medians = result.timesLimitP50() == null ? "|"
            : String.format(Locale.ROOT, "%.2f | %.2f; %.2f", result.timesLimitP50(), result.p50Ms(), result.limitP50Ms());
        lines.add(String.format(Locale.ROOT,
            "| %s | %.2f | %.2f to %.2f | %,.0f; %,.0f | %s | %.3f; %.3f | %.3f; %.3f | %.3f; %.3f | %.1f; %.1f |",
            work + Report.mark(result), result.ratio(), ratios.getMin(), ratios.getMax(), result.perS(), result.limitPerS(), medians,
            result.serverCpuS(), result.limitServerCpuS(), result.databaseCpuS(), result.limitDatabaseCpuS(), result.clientCpuS(),
            result.limitClientCpuS(), 100 * result.compilerShare(), 100 * result.limitCompilerShare()));
        return lines.getLast();
    }

    String markdown() {
        return HEAD + String.join("\n", lines) + "\n";
    }
}
