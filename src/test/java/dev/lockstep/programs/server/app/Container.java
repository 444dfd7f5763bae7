package dev.lockstep.programs.server.app;

import dev.lockstep.step.Lockstep;
import jakarta.annotation.Resource;
import jakarta.ejb.EJB;
import jakarta.enterprise.concurrent.ManagedExecutorService;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.jms.ConnectionFactory;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.UserTransaction;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;

/** What the server gives to a program. */
@Dependent
public class Container {
    @Resource(lookup = "java:global/jdbc/lockstep")
    DataSource database;
    @PersistenceContext(unitName = "hibernate")
    EntityManager hibernate;
    @PersistenceContext(unitName = "eclipselink")
    EntityManager eclipseLink;
    @EJB(lookup = Lockstep.JNDI_NAME)
    Lockstep lockstep;
    @Resource(lookup = "java:comp/TransactionSynchronizationRegistry")
    TransactionSynchronizationRegistry registry;
    @Resource
    ManagedExecutorService executor;
    @Inject
    ContainerManaged containerManaged;
    @Inject
    BeanManaged beanManaged;
    @Inject
    Boundaries.Intercepted intercepted;
    @Inject
    Event<Object> events;

    @SuppressWarnings("BanJNDI")
    UserTransaction userTransaction() throws NamingException {
        return InitialContext.doLookup("java:comp/UserTransaction");
    }

    @SuppressWarnings("BanJNDI")
    TransactionManager transactionManager() throws NamingException {
        return InitialContext.doLookup(System.getProperty("jboss.home.dir") == null ? "java:appserver/TransactionManager"
            : "java:/TransactionManager");
    }

    @SuppressWarnings("BanJNDI")
    DataSource xaPool() throws NamingException {
        return InitialContext.doLookup("jdbc/programs-xa");
    }

    @SuppressWarnings("BanJNDI")
    ConnectionFactory messaging() throws NamingException {
        return InitialContext.doLookup(System.getProperty("jboss.home.dir") == null ? "jms/lockstep" : "java:/jms/lockstep");
    }
}
