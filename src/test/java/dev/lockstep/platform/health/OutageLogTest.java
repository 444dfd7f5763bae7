package dev.lockstep.platform.health;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class OutageLogTest {
    @Test
    void keepsItsReleasedCategory() {
        assertEquals("dev.lockstep.platform.database.OutageLog", OutageLog.LOG.getName());
    }

    @Test
    void filtersNoLoggerOfAClassThatHasMoved() {
        assertEquals(List.of(), OutageLog.LOGGERS.stream().filter(name -> name.startsWith("dev.lockstep."))
            .filter(name -> OutageLog.class.getResource("/" + name.replace('.', '/') + ".class") == null).toList());
    }
}
