package dev.lockstep.move;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ArgumentsTest {
    private static final String BOTH = " postgresql://old.invalid/shop postgresql://new.invalid/shop";

    @Test
    void readsAddressesOfLibpqAndOfJdbc() {
        Arguments read = Arguments.parse(List.of("postgres://admin:a+b%27@[::1]:5433/my%20shop", "jdbc:postgresql://b/postgres?user=c"),
            Map.of("OLD_PASSWORD", "unused", "NEW_PASSWORD", "d"));

        assertEquals("dbname='my shop' host='::1' password='a+b\\'' port='5433' user='admin'", read.old().conninfo(true));
        assertEquals("dbname='postgres' host='b' port='5432' user='c'", read.fresh().conninfo(false));
        assertEquals("d", read.fresh().password());
        assertEquals("b:5432/template1", read.fresh().beside().toString());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3600})
    void takesEachWaitInItsRange(int seconds) {
        assertEquals(seconds, Arguments.parse(List.of(("--max-wait=" + seconds + BOTH).split(" ")), Map.of()).maxWait().toSeconds());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"--max-wait=0" + BOTH + "|1 to 3600", "--max-wait=3601" + BOTH + "|1 to 3600",
        "--check --cancel" + BOTH + "|choose one", "--chek" + BOTH + "|no option --chek", "--password=secret" + BOTH + "|no option",
        "postgresql://a/b|name the old and the new", "postgresql://u:secret@a,b/c postgresql://d/e|with one host",
        "postgresql://u:secret@a postgresql://d/e|with one host", "postgresql://u:secret%@a/b postgresql://d/e|with one host",
        "postgresql://a/b?host=secret postgresql://d/e|and no other"})
    void refusesWrongArgumentsWithoutShowingAPassword(String words, String reason) {
        List<String> lines = new ArrayList<>();
        assertEquals(2, MoveCommand.run(List.of(words.split(" ")), Map.of(), lines::add));
        assertTrue(lines.get(0).contains(reason), lines::toString);
        assertFalse(lines.toString().contains("secret"));
    }
}
