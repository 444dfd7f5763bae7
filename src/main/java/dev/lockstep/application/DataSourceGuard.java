package dev.lockstep.application;

import dev.lockstep.platform.database.BeforeCommit;
import dev.lockstep.transaction.DataSourceCheck;
import dev.lockstep.worker.spi.DataSourceAdvice;
import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.transaction.Status;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.util.List;
import java.util.Map;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reads which data sources a transaction has enlisted, and reports a second one as a fault. Only WildFly shows them. */
@NullMarked
@ApplicationScoped
public class DataSourceGuard implements DataSourceCheck {
    private static final System.Logger LOG = System.getLogger(DataSourceGuard.class.getName());
    private static final String JDBC_WITH_XA = "org.jboss.jca.adapters.jdbc.xa.XAManagedConnection";

    @Inject
    private ShownFaults faults;
    @Inject
    private BeforeCommit beforeCommit;
    @Resource(lookup = "java:comp/TransactionSynchronizationRegistry")
    private TransactionSynchronizationRegistry registry;
    /** Null on a server that does not show what is enlisted. */
    private volatile @Nullable TransactionManager wildFly;

    @SuppressWarnings("BanJNDI") // the name is a constant
    void start(@Observes @Initialized(ApplicationScoped.class) Object started) {
        try {
            wildFly = InitialContext.doLookup("java:jboss/TransactionManager");
        } catch (NamingException e) {
            LOG.log(System.Logger.Level.DEBUG, "this is no WildFly", e);
        }
    }

    @Override
    public void atCommit() {
        if (wildFly != null && registry.getTransactionStatus() == Status.STATUS_ACTIVE && registry.getResource(this) == null) {
            registry.putResource(this, true);
            beforeCommit.runAfterFlush(this::now);
        }
    }

    @Override
    public void now() {
        enlisted().forEach(this::check);
    }

    @Override
    public boolean mayHoldConnection() {
        return enlisted().stream().anyMatch(DataSourceGuard::isLocksteps) || wildFly == null;
    }

    private static boolean isLocksteps(Object resource) {
        try {
            return DataSourceAdvice.isLockstep(String.valueOf(get(resource, "getJndiName")));
        } catch (ReflectiveOperationException noDataSource) {
            return false;
        }
    }

    private List<?> enlisted() {
        TransactionManager manager = wildFly;
        if (manager == null) {
            return List.of();
        }
        try {
            Transaction outer = manager.getTransaction();
            Object narayana = outer.getClass().getMethod("getProviderInterface", Class.class).invoke(outer, Transaction.class);
            return List.copyOf(((Map<?, ?>) get(narayana, "getResources")).keySet());
        } catch (SystemException e) {
            throw new IllegalStateException(e);
        } catch (ReflectiveOperationException e) {
            wildFly = null;
            LOG.log(System.Logger.Level.WARNING, "This WildFly does not show the data sources of a transaction, so one that has messages"
                + " and a second data source commits, and a crash can keep one and lose the other", e);
            return List.of();
        }
    }

    /** A data source without XA is only reported: the server refuses Lockstep's beside it. */
    private void check(Object resource) {
        try {
            Object wrapped = get(resource, "getResource");
            boolean hasXa = wrapped.getClass().getName().equals(JDBC_WITH_XA);
            String source = String.valueOf(get(resource, "getJndiName"));
            boolean isSecond = (hasXa || wrapped.equals(resource)) && !faults.isAccepted(source) && DataSourceAdvice.enlisted(source);
            if (isSecond && hasXa) {
                throw new Refused(source);
            }
        } catch (ReflectiveOperationException e) {
            LOG.log(System.Logger.Level.TRACE, "a resource without a JNDI name, such as a cache, is no data source", e);
        }
    }

    private static Object get(Object owner, String getter) throws ReflectiveOperationException {
        return owner.getClass().getMethod(getter).invoke(owner);
    }
}
