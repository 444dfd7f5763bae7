package dev.lockstep.platform.metrics;

import dev.lockstep.platform.cell.ServerWide;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.lang.management.ManagementFactory;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ToIntFunction;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;

/** Reads from WildFly's management how many database connections are in use. Other servers do not report it. */
@ServerWide
@ApplicationScoped
public class ConnectionPool {
    private static final String SERVER = "jboss.as:management-root=server";
    private static final String POOL = "jboss.as:subsystem=datasources,data-source=LockstepDS";
    private static final String STATISTICS = POOL + ",statistics=pool";

    private final AtomicInteger renewals = new AtomicInteger();
    @Inject
    private Metrics metrics;

    /**
     * The connections at one moment.
     *
     * @param max the size of the pool
     */
    public record Use(int inUse, int max) {
        /** How many connections the pool can still hand out, including those that it would open first. */
        public int available() {
            return Math.max(0, max - inUse);
        }
    }

    void start(@Observes @Initialized(ApplicationScoped.class) Object started) {
        gauge("in_use", Use::inUse);
        gauge("available", Use::available);
        gauge("max", Use::max);
    }

    private void gauge(String state, ToIntFunction<Use> value) {
        metrics.gauge("lockstep.pool.connections", "Database connections of the pool",
            () -> use().<Number>map(value::applyAsInt).orElse(Double.NaN), "state", state);
    }

    /** Returns nothing if the server does not report it. */
    public Optional<Use> use() {
        MBeanServer management = ManagementFactory.getPlatformMBeanServer();
        try {
            if ("starting".equals(management.getAttribute(new ObjectName(SERVER), "serverState"))) {
                // the statistics do not exist yet, and reading them would log an error
                return Optional.empty();
            }
            // the statistic AvailableCount is read at another moment than InUseCount, so their sum would not be the maximum
            return Optional.of(new Use(number(management, STATISTICS, "InUseCount"), number(management, POOL, "maxPoolSize")));
        } catch (JMException | RuntimeException e) {
            return Optional.empty();
        }
    }

    /** Closes the idle connections now, and the others when they are returned. Works only on WildFly. */
    public void renew() throws JMException {
        ManagementFactory.getPlatformMBeanServer().invoke(new ObjectName(POOL), "flushGracefullyConnectionInPool", new Object[0], new String[0]);
        renewals.incrementAndGet();
    }

    /** Who keeps a connection for long should return it when this number changes. */
    public int renewals() {
        return renewals.get();
    }

    private static int number(MBeanServer management, String bean, String attribute) throws JMException {
        return ((Number) management.getAttribute(new ObjectName(bean), attribute)).intValue();
    }
}
