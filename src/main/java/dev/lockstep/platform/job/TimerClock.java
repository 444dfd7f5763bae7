package dev.lockstep.platform.job;

import jakarta.annotation.Resource;
import jakarta.ejb.ConcurrencyManagement;
import jakarta.ejb.ConcurrencyManagementType;
import jakarta.ejb.NoSuchObjectLocalException;
import jakarta.ejb.Singleton;
import jakarta.ejb.Timeout;
import jakarta.ejb.Timer;
import jakarta.ejb.TimerConfig;
import jakarta.ejb.TimerService;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * The EJB timers whose timeouts fire timers, delayed messages and schedules: one for each {@link ClockedJob} of each cell. A timeout has no
 * transaction of its own; the container opens one for each batch, so that a batch that fails takes no other with it. EJB timers are not
 * persistent here: the rows of the tables are.
 */
@Singleton
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionManagement(TransactionManagementType.BEAN)
public class TimerClock {
    private static final System.Logger LOG = System.getLogger(TimerClock.class.getName());
    /** A timeout that has not come for so long counts as lost. */
    static final long LOST_NANOS = TimeUnit.SECONDS.toNanos(10);

    @Resource
    TimerService ejbTimers;

    private final Map<String, Setting> settings = new ConcurrentHashMap<>();

    /** The latest EJB timer of a job. */
    private static final class Setting {
        private final long due;
        private final Runnable ring;
        private volatile Timer timer;
        private volatile boolean hasRung;

        Setting(long due, Runnable ring) {
            this.due = due;
            this.ring = ring;
        }

        boolean isPending() {
            return timer != null && !hasRung;
        }
    }

    /**
     * Replaces the EJB timer of a job. One that is overdue stays instead, because further timeouts would pile up behind it in a full pool.
     * Only the job's own thread calls this, outside a transaction.
     *
     * @param job differs from cell to cell
     * @param due by {@link System#nanoTime()}
     */
    public void set(String job, long due, Runnable ring) {
        Setting former = settings.get(job);
        if (former != null && former.isPending()) {
            long overdue = System.nanoTime() - former.due;
            if (overdue > 0 && overdue < LOST_NANOS) {
                return;
            }
            cancel(former.timer);
        }
        Setting setting = new Setting(due, ring);
        settings.put(job, setting);
        try {
            setting.timer = ejbTimers.createSingleActionTimer(millisUntil(due), new TimerConfig(job, false));
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "an EJB timer could not be set; the job's thread fires what is due", e);
        }
    }

    private static void cancel(Timer timer) {
        try {
            timer.cancel();
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "an EJB timer has ended before it was cancelled", e);
        }
    }

    @Timeout
    void ring(Timer timer) {
        Setting setting;
        try {
            setting = settings.get((String) timer.getInfo());
        } catch (NoSuchObjectLocalException justReplaced) {
            return;
        }
        setting.hasRung = true;
        setting.ring.run();
    }

    /** An EJB timer counts whole milliseconds from the start of the current one, and must not end early. */
    private static long millisUntil(long due) {
        return Math.max(0, TimeUnit.NANOSECONDS.toMillis(due - System.nanoTime()) + 2);
    }
}
