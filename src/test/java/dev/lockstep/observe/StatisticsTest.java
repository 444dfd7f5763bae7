package dev.lockstep.observe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.lockstep.browse.BacklogRepository.Lag;
import dev.lockstep.browse.BacklogRepository.Spread;
import dev.lockstep.browse.QueueCounts;
import dev.lockstep.browse.QueueSumRepository.Labelled;
import dev.lockstep.browse.QueueSumRepository.Sum;
import dev.lockstep.browse.QueueSumRepository.Total;
import dev.lockstep.browse.QueueViews.Depth;
import dev.lockstep.observe.ActivityResource.Held;
import dev.lockstep.observe.ActivityResource.WorkloadRow;
import dev.lockstep.observe.OverviewResource.LabelledMessages;
import dev.lockstep.observe.OverviewResource.Namespace;
import dev.lockstep.observe.OverviewResource.Overview;
import dev.lockstep.observe.SampleRepository.Bucket;
import dev.lockstep.observe.SampleRepository.Growth;
import dev.lockstep.observe.StatusResource.Throughput;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.rest.Window;
import dev.lockstep.queue.QueueLabel;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StatisticsTest {
    private static final Instant NOW = Instant.parse("2026-01-02T12:00:00Z");
    private static final Labelled NAMESPACE = new Labelled("ns", new Sum(2, 3, QueueCounts.of(7, 5, 1, 4)), 200);

    @Test
    void coversTheLastHourWithoutInstants() {
        assertEquals(new Window(NOW, NOW.minusSeconds(3600), NOW, 1), Window.of(null, null, NOW));
        Instant to = NOW.minusSeconds(86_400);
        assertEquals(new Window(NOW, to.minusSeconds(3600), to, 1), Window.of(null, to, NOW));
        assertThrows(Refusal.class, () -> Window.of(NOW, NOW.minusNanos(1000), NOW));
    }

    @ParameterizedTest
    @CsvSource({"PT0S, 1", "PT1H, 1", "PT1H0.000001S, 5", "PT12H, 5", "PT12H1S, 60", "PT168H, 60", "PT168H1S, 1440", "PT87600H, 1440"})
    void usesWiderBucketsForLongerWindows(Duration span, int minutes) {
        assertEquals(minutes, Window.of(NOW.minus(span), NOW, NOW).bucketMinutes());
    }

    @Test
    void dividesTheMessagesOfAQueue() {
        assertEquals(new QueueCounts(4, 2, 1, 1, 0), QueueCounts.of(4, 3, 1, 0));
    }

    @Test
    void showsTheSumsOfANamespace() {
        assertEquals(new Namespace("ns", 2, 3, new LabelledMessages(7, 4)), Namespace.of(NAMESPACE));
    }

    @Test
    void countsQueuesPartitionsAndLabelsInTheOverview() {
        Lag lag = new Lag(new Spread(1, 2, 3, 4), new Spread(5, 6, 7, 8));
        assertEquals(new Overview(3, 3, 1, 2, new QueueCounts(7, 4, 1, 2, 4), lag, "2026-01-02T12:00:00.000Z", 0),
            Overview.of(new Total(new Sum(3, 3, NAMESPACE.sum().messages()), 1, 2), lag, NOW));
    }

    @Test
    void countsOneMessagePerPartitionForAConflatingGroup() {
        assertEquals(new Depth("q", "g", 5, 2, 3, 2, 1, false, 5, 3, List.of(), 0, false, false),
            Depth.of("q", "g", 5, 2, 2, 1, false, List.of()));
        assertEquals(new Depth("q", "g", 5, 2, 3, 2, 1, true, 2, 1, List.of(), 0, false, false), Depth.of("q", "g", 5, 2, 2, 1, true, List.of()));
    }

    @Test
    void sumsUpActivityAndContentsOfQueues() {
        List<Labelled> held = List.of(new Labelled("", new Sum(1, 0, QueueCounts.of(0, 0, 0, 0)), 100), NAMESPACE);

        assertEquals(List.of(new WorkloadRow("ns", 2, new Growth(6, 4, 2), new Held(4, 1, 4, 200, 3, 2)),
            new WorkloadRow("", 1, Growth.NONE, new Held(0, 0, 0, 100, 0, 1))),
            ActivityResource.workload(held, Map.of("ns", new Growth(6, 4, 2)), Map.of("ns", 2L, "", 1L)));
    }

    @Test
    void groupsByNamespaceTaskOrQueue() {
        assertEquals(QueueLabel.TASK, ActivityResource.label("task", null));
        assertNull(ActivityResource.label("", null));
        assertEquals(QueueLabel.NAMESPACE, ActivityResource.label(null, QueueLabel.NAMESPACE));
        assertThrows(Refusal.class, () -> ActivityResource.label("Task", null));
    }

    @Test
    void showsThroughputPerSecondOfItsBucket() {
        assertEquals(new Throughput("2026-01-02T12:00:00.000Z", 450, 1, 1.5, 0), Throughput.of(new Bucket(NOW, new Growth(450, 1, 0)), 5));
    }
}
