package dev.lockstep.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.bench.BaselineTable.Round;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class BaselineTableTest {
    private static Totals second(long messages, long... nanos) {
        Latencies latencies = new Latencies();
        LongStream.of(nanos).forEach(latencies::add);
        return new Totals(messages, messages, 1, latencies, new Usage(1, 0.5, 0.25, 0, 0, 1));
    }

    @Test
    void givesTheRatioOfAllRoundsAndTheRangeOfTheSingleOnes() {
        String line = new BaselineTable().add("STEP",
            List.of(new Round(second(1500, 2_100_000), second(1000, 2_000_000)), new Round(second(2500), second(1000))));

        assertEquals("| STEP | 2.00 | 1.50 to 2.50 | 2,000; 1,000 | 1.05 | 2.10; 2.00 | 0.500; 1.000 | 0.250; 0.500 | 0.125; 0.250"
            + " | 0.0; 0.0 |", line);
    }

    @Test
    void keepsItsColumnsWithoutLatencies() {
        BaselineTable table = new BaselineTable();
        table.add("JMS_AUTO", List.of(new Round(second(1), second(1))));

        assertEquals(List.of(11L, 11L, 11L), table.markdown().lines().map(line -> line.chars().filter(c -> c == '|').count()).toList());
    }
}
