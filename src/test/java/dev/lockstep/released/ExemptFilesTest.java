package dev.lockstep.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.testing.ExemptFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The path of a deleted file must not exempt a new one. */
class ExemptFilesTest {
    @Test
    void eachExemptFileExists() throws IOException {
        assertEquals(List.of(), ExemptFiles.all().stream().filter(Files::notExists).toList(), "Delete these from " + ExemptFiles.LIST);
    }
}
