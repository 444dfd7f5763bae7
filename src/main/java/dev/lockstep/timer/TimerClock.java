package dev.lockstep.timer;

import dev.lockstep.platform.cell.Cell;
import jakarta.annotation.Resource;
import jakarta.ejb.ConcurrencyManagement;
import jakarta.ejb.ConcurrencyManagementType;
import jakarta.ejb.EJBException;
import jakarta.ejb.Singleton;
import jakarta.ejb.Timeout;
import jakarta.ejb.Timer;
import jakarta.ejb.TimerConfig;
import jakarta.ejb.TimerService;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * The EJB timers whose timeouts fire what is due: one for the moment when the next timer is due, and one with an interval as a safety net.
 * A timeout has no transaction of its own; the container opens one for each batch ({@link TimerFiringService}), so that a batch that fails
 * takes no other with it. EJB timers are not persistent here: the rows of the table are.
 */
@Singleton
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionManagement(TransactionManagementType.BEAN)
public class TimerClock {
    private static final System.Logger LOG = System.getLogger(TimerClock.class.getName());

    @Resource
    TimerService ejbTimers;

    /** What a timeout does, by cell. */
    private final Map<String, Runnable> firings = new ConcurrentHashMap<>();

    /** When the next EJB timer of a cell ends, by {@link System#nanoTime()}. */
    private final Map<String, Long> ringsAt = new HashMap<>();

    /** Says how the timers of the current cell are fired, and starts the safety net. */
    public void start(Runnable firing, Duration interval) {
        String cell = Cell.current().name();
        firings.put(cell, firing);
        ejbTimers.createIntervalTimer(interval.toMillis(), interval.toMillis(), new TimerConfig(cell, false));
    }

    /**
     * Fires at a moment, unless a timeout comes before. Does nothing before the {@link #start} of the cell, because the job's first run
     * finds what is due, and sets the next timeout.
     *
     * @param due by {@link System#nanoTime()}
     */
    public synchronized void ringBy(long due) {
        String cell = Cell.current().name();
        Long next = ringsAt.get(cell);
        if (!firings.containsKey(cell) || next != null && next - due <= 0) {
            return;
        }
        try {
            ejbTimers.createSingleActionTimer(millisUntil(due), new TimerConfig(cell, false));
            ringsAt.put(cell, due);
        } catch (IllegalStateException | EJBException e) {
            LOG.log(System.Logger.Level.DEBUG, "an EJB timer could not be set; the next run of the job fires what is due", e);
        }
    }

    @Timeout
    void ring(Timer timer) {
        String cell = (String) timer.getInfo();
        synchronized (this) {
            ringsAt.remove(cell);
        }
        Cell.named(cell).run(firings.get(cell));
    }

    /** Rounded up, because a run that comes too early finds nothing. */
    private static long millisUntil(long due) {
        return Math.max(0, TimeUnit.NANOSECONDS.toMillis(due - System.nanoTime() + 999_999));
    }
}
