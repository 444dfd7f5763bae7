package dev.lockstep.observe;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryUsage;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What responses show of the database and the node. */
@NullMarked
public final class DatabaseViews {
    private DatabaseViews() {
    }

    public record SystemMetrics(String capturedAt, Node node, Database database, Connections connections, List<TableSize> tables) {
    }

    /** @param loadAverage of the machine over a minute, negative where it is not known */
    public record Node(long uptimeSeconds, long heapUsedBytes, long heapMaxBytes, int threads, int processors, double loadAverage) {
        static Node current() {
            MemoryUsage heap = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage();
            var machine = ManagementFactory.getOperatingSystemMXBean();
            return new Node(ManagementFactory.getRuntimeMXBean().getUptime() / 1000, heap.getUsed(), heap.getMax(),
                ManagementFactory.getThreadMXBean().getThreadCount(), machine.getAvailableProcessors(), machine.getSystemLoadAverage());
        }
    }

    /**
     * The database since its statistics were reset.
     *
     * @param cacheHitRatio of the blocks that were read, the share that was in memory
     */
    public record Database(String name, String version, long uptimeSeconds, long bytes, long commits, long rollbacks, long deadlocks,
                           long tempBytes, double cacheHitRatio) {
    }

    /**
     * The database's connections.
     *
     * @param waiting for a lock
     * @param oldestSnapshotSeconds vacuum can remove nothing that was deleted since
     */
    public record Connections(long total, long max, long active, long idle, long idleInTransaction, long waiting,
                              long oldestSnapshotSeconds) {
    }

    /** @param rows by the database's own estimate */
    public record TableSize(String name, long rows, long deadRows, long bytes, long indexBytes, @Nullable String vacuumedAt) {
    }

    /** PostgreSQL's statistics of our tables, with the fields that clients' dashboards know. Ratios are percentages. */
    public record PostgresStats(String timestamp, String database, BlockCache databaseCache, List<TableCache> tableCache,
                                List<DeadTuples> deadTuples, List<HotUpdates> hotUpdates, List<TableBytes> tableSizes,
                                List<ActiveQuery> activeQueries) {
    }

    /** @param cacheHitRatio null when nothing was read */
    public record BlockCache(String database, long diskReads, long cacheHits, @Nullable Double cacheHitRatio) {
    }

    /** @param cacheHitRatio null when nothing was read */
    public record TableCache(String table, long diskReads, long cacheHits, @Nullable Double cacheHitRatio) {
    }

    /** @param deadPercentage null for an empty table */
    public record DeadTuples(String table, long deadTuples, long liveTuples, @Nullable Double deadPercentage, @Nullable String lastVacuum) {
    }

    /** @param hotUpdatePercentage null without updates */
    public record HotUpdates(String table, long totalUpdates, long hotUpdates, @Nullable Double hotUpdatePercentage) {
    }

    public record TableBytes(String table, long totalSizeBytes, long tableSizeBytes, long indexSizeBytes) {
    }

    /** A statement that has run for more than a second. Its text is left out: it may hold data of other applications. */
    public record ActiveQuery(int pid, double duration, String state, @Nullable String waitEventType, @Nullable String waitEvent) {
    }
}
