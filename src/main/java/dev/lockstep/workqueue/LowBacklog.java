package dev.lockstep.workqueue;

import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/**
 * A range of offsets beyond a cursor's scan in which no message has the usual priority. No index finds such messages, so a node searches
 * the log once and remembers the range. Low jobs can start as soon as the range reaches the end of the log.
 *
 * @param scanned the range begins after this offset
 * @param lastId the message at the last offset. If another one is there, a rollback or a restore has made the range invalid
 * @param scannedAt when the node first saw the scan at this offset, by {@link System#nanoTime}
 */
@NullMarked
record LowBacklog(long scanned, long last, UUID lastId, long scannedAt) {
    private static final long SCAN_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(2);

    static LowBacklog unknown() {
        return new LowBacklog(Long.MAX_VALUE, -1, new UUID(0, 0), System.nanoTime());
    }

    LowBacklog update(long newScanned, long newLast, UUID newLastId) {
        return new LowBacklog(newScanned, newLast, newLastId, newScanned == scanned ? scannedAt : System.nanoTime());
    }

    /**
     * Whether to scan another page although the pop does not need it. A more urgent job that arrives later can start only when the scan has
     * reached it, so the scan keeps moving.
     */
    boolean isScanDue() {
        return System.nanoTime() - scannedAt > SCAN_PAUSE_NANOS;
    }
}
