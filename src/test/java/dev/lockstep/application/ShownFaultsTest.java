package dev.lockstep.application;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.worker.spi.ApplicationFaults.Fault;
import dev.lockstep.worker.spi.ApplicationFaults.Kind;
import java.util.List;
import org.junit.jupiter.api.Test;

class ShownFaultsTest {
    @Test
    void leavesOutOnlyTheDataSourcesThatAreAccepted() {
        Fault reports = new Fault(Kind.SECOND_DATA_SOURCE, "java:/Reports", null, "a");
        Fault other = new Fault(Kind.SECOND_DATA_SOURCE, "java:/old/Reports", null, "b");
        Fault bean = new Fault(Kind.CANNOT_START, "Reports", "reports", "c");
        List<Fault> all = List.of(reports, other, bean);
        assertEquals(all, ShownFaults.without("", all));
        assertEquals(List.of(other, bean), ShownFaults.without("java:/Archive, java:/Reports", all));
        assertEquals(List.of(other, bean), ShownFaults.without("Reports", all));
    }
}
