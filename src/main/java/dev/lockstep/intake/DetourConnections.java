package dev.lockstep.intake;

import dev.lockstep.platform.cell.Cell;
import dev.lockstep.platform.cell.ServerWide;
import dev.lockstep.platform.metrics.ConnectionPool;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import org.jspecify.annotations.NullMarked;

/** A sender keeps its connection while it waits for the append of its messages, which needs another. So not all of the pool may wait. */
@NullMarked
@ServerWide
@ApplicationScoped
public class DetourConnections {
    private static final int SPARE = 2;

    @Inject
    private ConnectionPool pool;

    private int most = -1;
    private int reserved;

    /** False if the sender has to append by itself. */
    synchronized boolean reserve() {
        if (most < 0) {
            // each cell keeps one to listen for notifications
            most = Math.max(0, pool.size() - SPARE - Cell.all().size());
        }
        boolean isFree = reserved < most;
        reserved += isFree ? 1 : 0;
        return isFree;
    }

    synchronized void free() {
        reserved--;
    }
}
