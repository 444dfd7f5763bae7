package dev.lockstep.host.app;

import jakarta.annotation.Resource;
import jakarta.annotation.sql.DataSourceDefinition;
import jakarta.ejb.Asynchronous;
import jakarta.ejb.Stateless;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.persistence.PersistenceException;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;

/** A bean that fails in several ways. */
@NullMarked
@Stateless
@DataSourceDefinition(name = "java:app/jdbc/closed", className = "dev.lockstep.host.app.ClosedDatabase", databaseName = "other",
    initialPoolSize = 0, minPoolSize = 0)
public class Clerk {
    @PersistenceContext
    private EntityManager entities;
    @Resource(lookup = "java:app/jdbc/closed")
    private DataSource closed;

    @Asynchronous
    public void failLater() {
        throw new IllegalStateException("an asynchronous method has failed");
    }

    public void fail() {
        throw new IllegalStateException("a bean has failed");
    }

    public void query() throws SQLException {
        try {
            entities.createNativeQuery("select * from missing_table").getResultList();
        } catch (PersistenceException e) {
            throw new SQLException(e);
        }
    }

    public void connect() throws SQLException {
        closed.getConnection().close();
    }
}
