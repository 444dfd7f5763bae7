package dev.lockstep.jms.wildfly;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class MessagingInternalsTest {
    private record Parsed(ArrayList<String> queues) {
    }

    private static void assertRefused(String difference, Executable call) {
        String message = assertThrows(UnsupportedOperationException.class, call).getMessage();
        assertTrue(message.contains("is made for WildFly 35 to 39, and this server " + difference), message);
    }

    @Test
    void checksTheNameAndTheTypeOfAField() {
        assertDoesNotThrow(() -> MessagingInternals.requireField(Parsed.class, "queues", List.class));
        assertRefused("lacks Parsed.topics", () -> MessagingInternals.requireField(Parsed.class, "topics", List.class));
        assertRefused("has the type ArrayList for Parsed.queues",
            () -> MessagingInternals.requireField(Parsed.class, "queues", Map.class));
    }

    @Test
    void namesWhatIsMissing() {
        assertRefused("lacks ", MessagingInternals::requireFields);
        assertRefused("lacks JMSDestinationDefinitionInjectionSource", () -> MessagingInternals.definesDestination(this));
        assertRefused("lacks MessagingInternalsTest.queues", () -> MessagingInternals.field(this, "queues"));
    }
}
