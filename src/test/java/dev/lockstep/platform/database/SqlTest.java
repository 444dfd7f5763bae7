package dev.lockstep.platform.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class SqlTest {
    private static final Sql TEMPLATE = Sql.of("select ${row}.id % 2 from t ${row} limit ${most}").with("row", "a");

    @Test
    void fillsEachUseOfAName() {
        assertEquals("select a.id % 2 from t a limit 5", TEMPLATE.with("most", 5).text());
        assertEquals("select a.id % 2 from t a limit all", TEMPLATE.with("most", "all").text());
    }

    @Test
    void leavesPartsAsTheyAre() {
        assertEquals("select a.id % 2 from t a limit '\\1$1${row}'", TEMPLATE.with("most", "'\\1$1${row}'").text());
    }

    @Test
    void refusesAMissingName() {
        assertTrue(assertThrows(IllegalStateException.class, TEMPLATE::text).getMessage().startsWith("${most} is missing"));
    }

    @Test
    void refusesAnUnusedOrRepeatedName() {
        assertTrue(assertThrows(IllegalArgumentException.class, () -> TEMPLATE.with("rows", "b")).getMessage().contains("is not used"));
        assertTrue(assertThrows(IllegalArgumentException.class, () -> TEMPLATE.with("row", "b")).getMessage().contains("twice"));
    }
}
