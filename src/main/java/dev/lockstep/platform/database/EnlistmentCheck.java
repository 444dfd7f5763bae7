package dev.lockstep.platform.database;

import jakarta.annotation.Resource;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.transaction.NotSupportedException;
import jakarta.transaction.SystemException;
import jakarta.transaction.UserTransaction;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;

/**
 * Checks that a transaction enlists a connection that was opened before it. It is an EJB, whose calls the server tracks connections for.
 */
@NullMarked
@Stateless
@TransactionManagement(TransactionManagementType.BEAN)
public class EnlistmentCheck {
    private static final System.Logger LOG = System.getLogger(EnlistmentCheck.class.getName());

    @Resource
    private UserTransaction transaction;

    /** Never fails the start. */
    public void warnIfMissing(DataSource database) {
        try (Connection connection = database.getConnection()) {
            if (isNotEnlisted(connection)) {
                LOG.log(System.Logger.Level.WARNING, "A connection of jdbc/lockstep that is opened before UserTransaction.begin() stays"
                    + " outside the transaction, so its rows outlast a rollback. On WildFly, run this, and reload the server:"
                    + " /subsystem=datasources/data-source=LockstepDS:write-attribute(name=use-ccm,value=true)");
            }
        } catch (SQLException | NotSupportedException | SystemException e) {
            LOG.log(System.Logger.Level.WARNING, "It is unknown whether a transaction takes in an open connection: {0}", e.toString());
        }
    }

    private boolean isNotEnlisted(Connection connection) throws SQLException, NotSupportedException, SystemException {
        transaction.begin();
        try {
            return connection.getAutoCommit();
        } finally {
            transaction.rollback();
        }
    }
}
