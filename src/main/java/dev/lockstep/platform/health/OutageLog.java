package dev.lockstep.platform.health;

import dev.lockstep.platform.cell.Cell;
import dev.lockstep.platform.database.DatabaseProbe;
import dev.lockstep.platform.job.PeriodicJob;
import dev.lockstep.platform.metrics.Metrics;
import io.micrometer.core.instrument.Counter;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.BeforeDestroyed;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Filter;
import java.util.logging.Logger;
import org.jspecify.annotations.NullMarked;

/**
 * Logs an outage of the database once, and then counts. The server would log a stack trace for each attempt, in loggers that other
 * applications need too. So they get a filter while Lockstep runs, and the server's configuration stays as it is.
 */
@NullMarked
@ApplicationScoped
public class OutageLog implements PeriodicJob {
    /** Not the name of this class: log settings refer to the category that was released. */
    static final System.Logger LOG = System.getLogger("dev.lockstep.platform.database.OutageLog");
    /** No logger inherits a filter. Those of applications are left alone. */
    static final List<String> LOGGERS = List.of(
        "org.jboss.jca.core.connectionmanager.listener.TxConnectionListener", "org.jboss.jca.core.connectionmanager.TxConnectionManager",
        "org.jboss.jca.core.connectionmanager.pool.strategy.OnePool", "org.jboss.jca.adapters.jdbc.local.LocalManagedConnectionFactory",
        "com.arjuna.ats.jta", "com.arjuna.ats.arjuna", "org.jboss.as.ejb3.invocation", "org.jboss.as.ejb3.timer", "io.undertow.request",
        "org.jboss.resteasy.core.providerfactory.DefaultExceptionMapper", "org.hibernate.engine.jdbc.spi.SqlExceptionHelper",
        "dev.lockstep.platform.job.PeriodicJobs", "dev.lockstep.platform.rest.FailureMapper", "dev.lockstep.worker.Worker",
        "dev.lockstep.hold.LeaseRenewals", "jakarta.enterprise.ejb.container");
    private static final long SUMMARY_NANOS = Duration.ofMinutes(1).toNanos();
    /** Calls that have met a dead connection go on failing for a moment. */
    private static final int ANSWERS_TO_END = 2;

    @Inject
    private DatabaseProbe probe;
    @Inject
    private Metrics metrics;
    private final OutageFilter filter = new OutageFilter();
    /** Also holds the loggers, which would lose their filter to the garbage collector. */
    private final List<Runnable> removals = new ArrayList<>();
    private long unreported;
    private long reportedAt = System.nanoTime();
    private int answers;

    @Override
    public String name() {
        return "outage-log";
    }

    @Override
    public Duration pause() {
        return Duration.ofSeconds(1);
    }

    @Override
    public synchronized void beforeFirstRequest() {
        if (Cell.current().isFirst()) {
            LOGGERS.stream().map(Logger::getLogger).forEach(this::addFilter);
        }
    }

    private void addFilter(Logger logger) {
        Filter configured = logger.getFilter();
        Filter both = entry -> (configured == null || configured.isLoggable(entry)) && filter.isLoggable(entry);
        logger.setFilter(both);
        removals.add(() -> {
            if (both.equals(logger.getFilter())) {
                logger.setFilter(configured);
            }
        });
    }

    synchronized void stop(@Observes @BeforeDestroyed(ApplicationScoped.class) Object stopping) {
        removals.forEach(Runnable::run);
        removals.clear();
    }

    @Override
    public void run(Run run) {
        if (!Cell.current().isFirst()) {
            return;
        }
        answers = filter.hasBegun() && probe.answers() ? answers + 1 : 0;
        if (answers >= ANSWERS_TO_END) {
            filter.end();
            answers = 0;
        }
        count();
        boolean isOver = !filter.hasBegun();
        if (isOver || System.nanoTime() - reportedAt >= SUMMARY_NANOS) {
            if (unreported > 0) {
                LOG.log(System.Logger.Level.WARNING, (isOver ? "" : "The outage of the database goes on. ") + unreported
                    + " more entries about lost connections were left out of the log");
            }
            unreported = 0;
            reportedAt = System.nanoTime();
        }
    }

    private void count() {
        Counter total = metrics.counter("lockstep.outage.log.entries", "Entries about lost connections that were left out of the log");
        long leftOut = filter.takeLeftOut();
        total.increment((double) leftOut);
        unreported += leftOut;
    }
}
