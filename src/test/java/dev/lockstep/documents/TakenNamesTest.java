package dev.lockstep.documents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class TakenNamesTest {
    @Test
    void thePageOnCitusListsEachTable() throws IOException {
        List<String> names = Pattern.compile("(?im)^create [a-z ]*(?:table|view|sequence) (?:lockstep\\.)?(\\w+)")
            .matcher(Files.readString(Path.of("docs/schema.sql"))).results().map(found -> found.group(1)).toList();
        String page = Files.readString(Path.of("docs/citus.md"));

        assertTrue(names.contains("message"), names::toString);
        assertEquals(List.of(), names.stream().filter(name -> !page.contains("`" + name + "`")).toList());
    }
}
