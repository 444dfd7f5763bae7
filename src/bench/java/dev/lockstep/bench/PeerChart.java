package dev.lockstep.bench;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Draws Lockstep's job throughput relative to its peers as an SVG bar chart. Bars show ratios, because only the two sides of one scenario
 * are measured under the same conditions. The chart has its own background, so it is legible on light and dark pages.
 */
@NullMarked
final class PeerChart {
    private static final List<String> PEERS = List.of(StepScenario.KAFKA, JobScenario.ARTEMIS, JobScenario.SCHEDULER, PlainScenario.ARTEMIS,
        PlainScenario.ARTEMIS_100);
    private static final Map<String, String> LABELS = Map.ofEntries(
        Map.entry("step-1", "Step, one message"),
        Map.entry("step-10", "Step, lists of ten"),
        Map.entry("jobs-ordered", "Handler, 100 ordered partitions"),
        Map.entry("jobs-1", "Handler, work queue"),
        Map.entry("jobs-16", "Handler, lists of 16"),
        Map.entry("jobs-spring", "Spring listener"),
        Map.entry("jobs-spring-16", "Spring listener, lists of 16"),
        Map.entry("jobs-spring-jms", "Spring @JmsListener"),
        Map.entry("plain-client", "Plain, work queue"),
        Map.entry("plain-partition", "Plain, one partition"),
        Map.entry("plain-partition-100", "Plain, one partition, 100 per ack"));
    private static final int FIRST_ROW = 92;
    private static final int ROW_HEIGHT = 28;
    private static final int BAR_START = 280;
    private static final int LONGEST_BAR = 280;
    private static final String DOCUMENT = """
        <svg xmlns="http://www.w3.org/2000/svg" width="800" height="%1$d" viewBox="0 0 800 %1$d" role="img">
        <title>Job throughput of Lockstep relative to its peers</title>
        <style>
        svg { color: #1f2328; font: 13px sans-serif }
        text { fill: currentColor }
        line { stroke: currentColor; stroke-dasharray: 4 3 }
        .background { fill: #fff }
        .bar { fill: #4285d6 }
        @media (prefers-color-scheme: dark) { svg { color: #e6edf3 } .background { fill: #161b22 } }
        </style>
        <rect class="background" width="800" height="%1$d" rx="8"/>
        <text x="20" y="32" font-size="17" font-weight="bold">Job throughput of Lockstep relative to its peers</text>
        <text x="20" y="54">Plain jobs are only acknowledged. A step also sends a message, and the others insert a row too.</text>
        %2$s</svg>
        """;
    private static final String HEADING = """
        <g transform="translate(0 %d)" text-anchor="end">
        <text x="20" text-anchor="start" font-weight="bold">Compared with %s</text>
        <text x="%d" text-anchor="middle">equal</text>
        <text x="620">ratio</text><text x="700">jobs/s</text><text x="780">peer's</text>
        </g>
        """;
    private static final String ROW = """
        <g transform="translate(0 %d)" text-anchor="end">
        <text x="20" text-anchor="start">%s</text>
        <rect class="bar" x="%d" y="-14" width="%d" height="18"/>
        <line x1="%d" x2="%<d" y1="-19" y2="9"/>
        <text x="620" font-weight="bold">%.2f</text><text x="700">%,.0f</text><text x="780">%,.0f</text>
        </g>
        """;

    private PeerChart() {
    }

    /** Returns the chart, or nothing if no job scenario was measured against a peer. */
    static Optional<String> svg(List<Result> results) {
        List<Result> shown = results.stream()
            .filter(result -> LABELS.containsKey(result.scenario()) && PEERS.contains(result.against()) && result.ratio() != null)
            .toList();
        if (shown.isEmpty()) {
            return Optional.empty();
        }
        double scale = LONGEST_BAR / shown.stream().mapToDouble(Result::ratio).reduce(1, Math::max);
        long parity = BAR_START + Math.round(scale);
        StringBuilder body = new StringBuilder();
        int y = FIRST_ROW;
        for (String peer : PEERS.stream().filter(name -> shown.stream().anyMatch(one -> one.against().equals(name))).toList()) {
            body.append(String.format(Locale.ROOT, HEADING, y, peer, parity));
            for (Result result : shown.stream().filter(one -> one.against().equals(peer)).toList()) {
                y += ROW_HEIGHT;
                body.append(String.format(Locale.ROOT, ROW, y, LABELS.get(result.scenario()) + Report.mark(result), BAR_START,
                    Math.round(result.ratio() * scale), parity, result.ratio(), result.perS(), result.limitPerS()));
            }
            y += ROW_HEIGHT + ROW_HEIGHT / 2;
        }
        return Optional.of(String.format(Locale.ROOT, DOCUMENT, y - ROW_HEIGHT / 2, body));
    }
}
