package dev.lockstep.observe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.observe.StatisticsMetrics.GroupBacklog;
import dev.lockstep.observe.StatisticsMetrics.Statistics;
import dev.lockstep.platform.metrics.MetricsText;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StatisticsMetricsTest {
    private final MetricsText meters = new MetricsText();
    private final StatisticsMetrics metrics = new StatisticsMetrics(meters.meters());

    @BeforeEach
    void register() {
        metrics.register();
    }

    @Test
    void showsNothingBeforeTheFirstReading() {
        assertEquals(Double.NaN, meters.value("lockstep_timers_pending"));
        assertTrue(meters.lines("lockstep_backlog_messages").isEmpty());
    }

    @Test
    void showsASeriesForEachBacklogAndOneForTheRest() {
        metrics.show(statistics(backlog("q", "g", 5, 1.5), backlog(null, null, 70, 30)));

        assertEquals(5, meters.value("lockstep_backlog_messages{group=\"g\",queue=\"q\"}"));
        assertEquals(1.5, meters.value("lockstep_backlog_oldest_seconds{group=\"g\",queue=\"q\"}"), 1);
        assertEquals(70, meters.value("lockstep_backlog_messages{group=\"other\",queue=\"other\"}"));
        assertEquals(30, meters.value("lockstep_backlog_oldest_seconds{group=\"other\",queue=\"other\"}"), 1);
        assertEquals(2, meters.value("lockstep_timers_pending"));
        assertEquals(4, meters.value("lockstep_dead_letters"));
    }

    @Test
    void sumsUpBacklogsWithTheSameLabels() {
        metrics.show(statistics(backlog("q\n", "g", 5, 1.5), backlog("q\r", "g", 6, 1), backlog("other", "other", 1, 1),
            backlog(null, null, 2, 9)));

        assertEquals(11, meters.value("lockstep_backlog_messages{group=\"g\",queue=\"q\uFFFD\"}"));
        assertEquals(1.5, meters.value("lockstep_backlog_oldest_seconds{group=\"g\",queue=\"q\uFFFD\"}"), 1);
        assertEquals(3, meters.value("lockstep_backlog_messages{group=\"other\",queue=\"other\"}"));
    }

    @Test
    void aScrapeBesideARenewalHasEachSeriesOnce() {
        Statistics read =
            statistics(IntStream.range(0, 200).mapToObj(n -> backlog("q" + n, "g", n, 1)).toArray(GroupBacklog[]::new));
        metrics.show(read);

        CompletableFuture<Void> renewals = CompletableFuture.runAsync(() -> IntStream.range(0, 100).forEach(n -> metrics.show(read)));
        do {
            assertEquals(200, meters.lines("lockstep_backlog_messages").size());
        } while (!renewals.isDone());
        renewals.join();
    }

    @Test
    void removesTheSeriesOfAGoneQueue() {
        metrics.show(statistics(backlog("gone", "g", 5, 1)));
        metrics.show(statistics(backlog("q", "g", 6, 1)));
        metrics.show(statistics(backlog("q", "g", 7, 1)));

        assertEquals(List.of("lockstep_backlog_messages{group=\"g\",queue=\"q\"} 7.0"), meters.lines("lockstep_backlog_messages"));
    }

    @Test
    void agesGrowBetweenReadings() {
        long anHourAgo = System.nanoTime() - TimeUnit.HOURS.toNanos(1);
        metrics.show(new Statistics(List.of(backlog("q", "g", 5, 10), backlog("read", "g", 0, 0)), 1, -600, 0, anHourAgo));

        assertEquals(3610, meters.value("lockstep_backlog_oldest_seconds{group=\"g\",queue=\"q\"}"), 60);
        assertEquals(0, meters.value("lockstep_backlog_oldest_seconds{group=\"g\",queue=\"read\"}"));
        assertEquals(3000, meters.value("lockstep_timers_overdue_seconds"), 60);
    }

    @Test
    void aTimerThatIsDueLaterIsNotOverdue() {
        metrics.show(new Statistics(List.of(), 1, -600, 0, System.nanoTime()));
        assertEquals(0, meters.value("lockstep_timers_overdue_seconds"));
        metrics.show(new Statistics(List.of(), 0, Double.NEGATIVE_INFINITY, 0, System.nanoTime()));
        assertEquals(0, meters.value("lockstep_timers_overdue_seconds"));
    }

    @Test
    void aBacklogThatIsHeldBackBecomesOverdueBetweenReadings() {
        long anHourAgo = System.nanoTime() - TimeUnit.HOURS.toNanos(1);
        metrics.show(new Statistics(List.of(new GroupBacklog("released", "g", 5, 10, -600), new GroupBacklog("held", "g", 5, 10, -7200)),
            0, 0, 0, anHourAgo));

        assertEquals(3000, meters.value("lockstep_backlog_overdue_seconds{group=\"g\",queue=\"released\"}"), 60);
        assertEquals(0, meters.value("lockstep_backlog_overdue_seconds{group=\"g\",queue=\"held\"}"));
    }

    private static GroupBacklog backlog(String queue, String group, long messages, double oldestSeconds) {
        return new GroupBacklog(queue, group, messages, oldestSeconds, oldestSeconds);
    }

    private static Statistics statistics(GroupBacklog... backlogs) {
        return new Statistics(List.of(backlogs), 2, 0, 4, System.nanoTime());
    }
}
