package dev.lockstep.platform.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import jakarta.transaction.HeuristicMixedException;
import java.sql.SQLException;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import org.junit.jupiter.api.Test;

class OutageFilterTest {
    private final OutageFilter filter = new OutageFilter();
    private final SQLException refused = new SQLException("Connection refused", "08001");

    private boolean logs(String message, Throwable thrown) {
        LogRecord entry = new LogRecord(Level.WARNING, message);
        entry.setThrown(thrown);
        return filter.isLoggable(entry);
    }

    @Test
    void logsTheFirstEntryOfEachOutage() {
        for (int outage = 0; outage < 2; outage++) {
            assertTrue(logs("IJ000604", refused));
            assertFalse(logs("WFLYEJB0034", new IllegalStateException(refused)));
            assertFalse(logs("SQL Error: 0, SQLState: 57P01", null));
            assertEquals(2, filter.takeLeftOut());
            filter.end();
        }
    }

    /** The pool also discards a connection that cannot join a transaction beside another data source. */
    @Test
    void aDiscardedConnectionBeginsNoOutage() {
        String failure = "IJ000457: Unchecked throwable in managedConnectionReconnected() cl=TxConnectionListener@1[state=DESTROYED]";
        assertTrue(logs("WFLYEJB0034", new IllegalStateException(new SQLException(failure))));
        assertTrue(logs("WFLYEJB0034", new IllegalStateException(new SQLException(failure))));
        assertTrue(logs("IJ000604", refused));
    }

    @Test
    void leavesOutAConnectionThatThePoolDiscardedAsItWasHandedOut() {
        String failure = "IJ000457: Unchecked throwable in managedConnectionReconnected() cl=TxConnectionListener@7122d659[state=%s]";
        logs("IJ000604", refused);
        assertFalse(logs(failure.formatted("DESTROYED"), null));
        assertFalse(logs("WFLYEJB0034", new IllegalStateException(new SQLException(failure.formatted("DESTROYED")))));
        assertTrue(logs("WFLYEJB0034", new IllegalStateException(new SQLException(failure.formatted("NORMAL")))));
    }

    @Test
    void keepsOtherFailuresAndCommitsInDoubt() {
        logs("IJ000604", refused);
        assertTrue(logs("WFLYEJB0034", new IllegalStateException(new SQLException("duplicate key", "23505"))));
        assertTrue(logs("WFLYEJB0034", new SQLException("Resource was not enlisted")));
        assertTrue(logs("SQL Error: 0, SQLState: 23505", null));
        assertTrue(logs("WFLYEJB0034", new HeuristicMixedException().initCause(refused)));
        assertTrue(logs(null, null));
    }

    @Test
    void leavesTheOutageOfAnotherDatabaseAlone() {
        refused.setStackTrace(new StackTraceElement[] {new StackTraceElement("com.example.Reports", "print", "Reports.java", 1)});
        assertTrue(logs("IJ000604", refused));
        assertTrue(logs("IJ000453: Unable to get managed connection for java:/ReportsDS", null));
        assertFalse(filter.hasBegun());
    }

    @Test
    void leavesOutPayarasHeadingOfAFailedCallOnlyInAnOutage() {
        assertTrue(logs("AS-EJB-00056", null));
        assertTrue(logs("", refused));

        assertFalse(logs("AS-EJB-00056", null));
        assertTrue(logs("", new IllegalStateException("a fault of the application")));
    }
}
