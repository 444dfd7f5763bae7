package dev.lockstep.jobs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.jobs.WalkPosition.Stage;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** During an upgrade, one node reads the {@code after} that a node of another release has written. */
class WalkPositionTest {
    private static final UUID QUEUE = UUID.fromString("01234567-89ab-cdef-0123-456789abcdef");

    @ParameterizedTest
    @CsvSource({"DELAYED, DELAYED", "LOG, LOG", "BEHIND, NEXT_PARTITION"})
    void readsAndWritesTheReleasedText(String token, Stage stage) {
        String plain = QUEUE + "/7/" + token + "/1700000000000000/" + new UUID(1, 2) + "/3/9/orders";
        String text = Base64.getUrlEncoder().withoutPadding().encodeToString(plain.getBytes(StandardCharsets.UTF_8));

        WalkPosition position = WalkPosition.of(text, QUEUE);

        assertEquals(stage, position.stage());
        assertEquals(text, position.text());
    }
}
