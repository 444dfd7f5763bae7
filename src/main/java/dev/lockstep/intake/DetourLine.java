package dev.lockstep.intake;

import dev.lockstep.append.Arrival;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/** The committed messages that wait for the next append to one queue. Instants are those of {@link System#nanoTime}. */
@NullMarked
final class DetourLine {
    /** A queue under load is not crowded at every moment, so its detours end only after this time without a crowd. */
    static final long CALM_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    /** The messages of one transaction. */
    final class Parcel implements Arrival {
        private final List<IntakeRow> rows;
        private final boolean isUrgent;
        private final boolean endsDetours;
        private final CompletableFuture<Boolean> done = new CompletableFuture<>();
        private boolean isHurried;

        private Parcel(List<IntakeRow> rows, boolean isUrgent, boolean endsDetours) {
            this.rows = rows;
            this.isUrgent = isUrgent || endsDetours;
            this.endsDetours = endsDetours;
        }

        List<IntakeRow> rows() {
            return rows;
        }

        /** Whether its sender does not go on before it has arrived. */
        boolean isUrgent() {
            return isUrgent;
        }

        @Override
        public CompletableFuture<Boolean> done() {
            return done;
        }

        @Override
        public void hurry() {
            synchronized (DetourLine.this) {
                isHurried = true;
                DetourLine.this.notifyAll();
            }
        }

        @Override
        public boolean endsDetours() {
            return endsDetours;
        }
    }

    private final Deque<Parcel> parcels = new ArrayDeque<>();
    private int waitingRows;
    private long crowdedAt;

    /** A line is not crowded until a sender says so. */
    DetourLine(long now) {
        crowdedAt = now - CALM_NANOS;
    }

    /** Adds the rows of a sender that has met a crowd, or else only follows earlier detours. */
    synchronized Parcel add(List<IntakeRow> rows, boolean isUrgent, boolean wasCrowded, long now) {
        if (wasCrowded) {
            crowdedAt = now;
        }
        Parcel parcel = new Parcel(rows, isUrgent, now - crowdedAt >= CALM_NANOS);
        parcels.add(parcel);
        waitingRows += rows.size();
        if (parcel.isUrgent || waitingRows >= Round.MAX_ROWS) {
            parcel.hurry();
        }
        return parcel;
    }

    /** Removes the parcels for one append. */
    synchronized List<Parcel> take() {
        List<Parcel> taken = new ArrayList<>();
        for (int before = waitingRows; before - waitingRows < Round.MAX_ROWS && !parcels.isEmpty(); ) {
            waitingRows -= parcels.getFirst().rows.size();
            taken.add(parcels.removeFirst());
        }
        return taken;
    }

    /** Lets parcels gather until this instant. Returns false as soon as a sender is blocked by one, or they fill an append. */
    synchronized boolean gatherUntil(long end) {
        try {
            while (parcels.stream().noneMatch(parcel -> parcel.isHurried)) {
                long left = end - System.nanoTime();
                if (left <= 0) {
                    return true;
                }
                TimeUnit.NANOSECONDS.timedWait(this, left);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return false;
    }
}
