package dev.lockstep.platform.json;

import org.jspecify.annotations.NullMarked;

/** The memory that a query needs before the database may send it payloads. */
@NullMarked
public interface ReadMemory {
    /** The most bytes that the query may return now. */
    long covered();

    /** Reserves memory, so that the query may return this many bytes. It may fail, and then the transaction must roll back. */
    void cover(long bytes);

    /** For payloads that a call returns. They count until its thread calls {@link CallMemory#release}. */
    static ReadMemory ofCall() {
        return new OfCall();
    }

    /** Refuses as {@link CallMemory#takeForStored} does. */
    final class OfCall implements ReadMemory {
        private long taken;

        private OfCall() {
        }

        @Override
        public long covered() {
            return taken + CallMemory.UNCOUNTED;
        }

        @Override
        public void cover(long bytes) {
            if (bytes > covered()) {
                CallMemory.takeForStored(bytes - taken);
                taken = bytes;
            }
        }
    }
}
