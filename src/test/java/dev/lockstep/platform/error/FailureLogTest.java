package dev.lockstep.platform.error;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.append.DueMessages.Scope;
import java.util.ArrayList;
import java.util.List;
import java.util.ResourceBundle;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FailureLogTest {
    private static final class Lines implements System.Logger {
        private final List<String> lines = new ArrayList<>();

        @Override
        public String getName() {
            return "test";
        }

        @Override
        public boolean isLoggable(Level level) {
            return true;
        }

        @Override
        public void log(Level level, ResourceBundle bundle, String message, Throwable thrown) {
            lines.add(level == Level.DEBUG ? "debug" : message);
        }

        @Override
        public void log(Level level, ResourceBundle bundle, String format, Object... values) {
            lines.add(format);
        }
    }

    @Test
    void countsAllFailuresAndLogsOnePerMinute() {
        Lines lines = new Lines();
        FailureLog failures = new FailureLog(lines, "it failed");
        for (int i = 0; i < 1000; i++) {
            failures.add("row " + i, new IllegalStateException());
        }
        assertEquals(1000, failures.count());
        assertEquals(1, lines.lines.size());
        assertTrue(lines.lines.get(0).contains("row 0"), lines.lines.get(0));
    }

    @Test
    void oneKindOfFaultDoesNotHideAnother() {
        Lines lines = new Lines();
        FaultLog faults = new FaultLog(lines, "it failed");
        for (int i = 0; i < 100; i++) {
            faults.add("pop", "", new IllegalStateException("queue " + i));
            faults.add("push", "", new IllegalStateException("queue " + i));
            for (String state : List.of("22003", "22008")) {
                faults.add(state, state, new IllegalStateException("out of range"));
            }
        }
        assertEquals(Stream.of("pop", "push", "22003", "22008").map("it failed: %s (1 so far)"::formatted).toList(), lines.lines);
    }

    /** Has the name of WildFly's exception. */
    private static final class ComponentIsStoppedException extends IllegalStateException {
        private static final long serialVersionUID = 1;
    }

    @Test
    void aStoppedBeanCausesNoWarningAndHidesNone() {
        Lines lines = new Lines();
        FailureLog failures = new FailureLog(lines, "it failed");

        failures.add("stop", new ComponentIsStoppedException());
        failures.add("stop", new RuntimeException(new ComponentIsStoppedException()));
        failures.add("row", new IllegalStateException());

        assertEquals(List.of("debug", "debug", "it failed: row (1 so far)"), lines.lines);
    }

    @Test
    void aStoppedBeanIsNotTheFaultOfADueMessage() {
        assertEquals(Scope.DATABASE, Scope.of(new ComponentIsStoppedException()));
        assertEquals(Scope.MESSAGE, Scope.of(new IllegalStateException()));
    }
}
