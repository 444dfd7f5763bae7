package dev.lockstep.observe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.lockstep.browse.BacklogRepository.Lag;
import dev.lockstep.browse.BacklogRepository.Spread;
import dev.lockstep.browse.QueueCounts;
import dev.lockstep.browse.QueueSummary;
import dev.lockstep.browse.QueueViews.Depth;
import dev.lockstep.observe.ActivityResource.GroupBy;
import dev.lockstep.observe.ActivityResource.Held;
import dev.lockstep.observe.ActivityResource.WorkloadRow;
import dev.lockstep.observe.OverviewResource.LabelledMessages;
import dev.lockstep.observe.OverviewResource.Namespace;
import dev.lockstep.observe.OverviewResource.Overview;
import dev.lockstep.observe.SampleRepository.Bucket;
import dev.lockstep.observe.SampleRepository.Growth;
import dev.lockstep.observe.SampleRepository.QueueGrowth;
import dev.lockstep.observe.StatusResource.Throughput;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.rest.Window;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StatisticsTest {
    private static final Instant NOW = Instant.parse("2026-01-02T12:00:00Z");
    private static final List<QueueSummary> QUEUES = List.of(
        queue("a", "ns", "t1", 2, QueueCounts.of(5, 3, 1, 0)), queue("b", "ns", "t2", 1, QueueCounts.of(2, 2, 0, 4)),
        queue("c", "", "", 0, QueueCounts.NONE));

    private static QueueSummary queue(String name, String namespace, String task, long partitions, QueueCounts messages) {
        return new QueueSummary(null, name, name, namespace, task, "segments", partitions,
            new QueueSummary.Segments(partitions, messages.total()), messages, 100, null, null);
    }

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
    void addsUpTheCountsOfQueues() {
        assertEquals(new QueueCounts(4, 2, 1, 1, 0), QueueCounts.of(4, 3, 1, 0));
        assertEquals(new QueueCounts(7, 4, 1, 2, 4), QueueSummary.sum(QUEUES));
    }

    @Test
    void sumsUpQueuesByLabelAndLeavesOutThoseWithoutOne() {
        Map<String, List<QueueSummary>> byNamespace = OverviewResource.byLabel(QUEUES, QueueSummary::namespace);
        assertEquals(List.of("ns"), List.copyOf(byNamespace.keySet()));
        assertEquals(new Namespace("ns", 2, 3, new LabelledMessages(7, 4)), Namespace.of("ns", byNamespace.get("ns")));
        assertEquals(List.of("t1", "t2"), List.copyOf(OverviewResource.byLabel(QUEUES, QueueSummary::task).keySet()));
    }

    @Test
    void countsQueuesPartitionsAndLabelsInTheOverview() {
        Lag lag = new Lag(new Spread(1, 2, 3, 4), new Spread(5, 6, 7, 8));
        assertEquals(new Overview(3, 3, 1, 2, new QueueCounts(7, 4, 1, 2, 4), lag, "2026-01-02T12:00:00.000Z", 0),
            Overview.of(QUEUES, lag, NOW));
    }

    @Test
    void countsOneMessagePerPartitionForAConflatingGroup() {
        assertEquals(new Depth("q", "g", 5, 2, 3, 2, 1, false, 5, 3, List.of(), 0, false),
            Depth.of("q", "g", 5, 2, 2, 1, false, List.of()));
        assertEquals(new Depth("q", "g", 5, 2, 3, 2, 1, true, 2, 1, List.of(), 0, false), Depth.of("q", "g", 5, 2, 2, 1, true, List.of()));
    }

    @Test
    void sumsUpActivityAndContentsOfQueues() {
        List<QueueGrowth> growths = List.of(new QueueGrowth("a", "ns", "t1", new Growth(5, 3, 1)),
            new QueueGrowth("b", "ns", "t2", new Growth(1, 1, 1)));

        assertEquals(List.of(new WorkloadRow("ns", 2, new Growth(6, 4, 2), new Held(4, 1, 4, 200, 3, 2)),
            new WorkloadRow("", 1, Growth.NONE, new Held(0, 0, 0, 100, 0, 1))),
            ActivityResource.workload(GroupBy.NAMESPACE, QUEUES, growths, Map.of("a", 2L, "c", 1L)));
    }

    @Test
    void groupsByNamespaceTaskOrQueue() {
        assertEquals(GroupBy.TASK, GroupBy.of("task", null));
        assertNull(GroupBy.of("", null));
        assertEquals(GroupBy.NAMESPACE, GroupBy.of(null, GroupBy.NAMESPACE));
        assertThrows(Refusal.class, () -> GroupBy.of("Task", null));
        assertEquals(List.of("ns", "t", "q"), List.of(GroupBy.NAMESPACE.key("q", "ns", "t"), GroupBy.TASK.key("q", "ns", "t"),
            GroupBy.QUEUE.key("q", "ns", "t")));
    }

    @Test
    void showsThroughputPerSecondOfItsBucket() {
        assertEquals(new Throughput("2026-01-02T12:00:00.000Z", 450, 1, 1.5, 0), Throughput.of(new Bucket(NOW, new Growth(450, 1, 0)), 5));
    }
}
