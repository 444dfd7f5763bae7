package dev.lockstep.platform.jta;

import dev.lockstep.platform.cell.ServerWide;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.interceptor.Interceptor;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import java.util.List;
import java.util.Optional;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Gives access to the application server's own object for the current transaction. */
@NullMarked
@ServerWide
@ApplicationScoped
public class ServerTransactions {
    private static final System.Logger LOG = System.getLogger(ServerTransactions.class.getName());

    private @Nullable TransactionManager manager;

    @SuppressWarnings("BanJNDI")
    void start(@Observes @Priority(Interceptor.Priority.LIBRARY_BEFORE) @Initialized(ApplicationScoped.class) Object started) {
        for (String name : List.of("java:jboss/TransactionManager", "java:appserver/TransactionManager")) {
            try {
                manager = InitialContext.doLookup(name);
                return;
            } catch (NamingException e) {
                LOG.log(System.Logger.Level.DEBUG, "this server has no " + name, e);
            }
        }
    }

    /** Empty without a transaction, and on an unknown server. */
    public Optional<Transaction> current() {
        try {
            return Optional.ofNullable(manager == null ? null : manager.getTransaction());
        } catch (SystemException e) {
            throw new IllegalStateException(e);
        }
    }
}
