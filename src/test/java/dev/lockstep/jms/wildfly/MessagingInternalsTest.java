package dev.lockstep.jms.wildfly;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class MessagingInternalsTest {
    private static void assertRefused(String difference, Executable call) {
        String message = assertThrows(UnsupportedOperationException.class, call).getMessage();
        assertTrue(message.endsWith("needs WildFly 39, and this server " + difference), message);
    }

    @Test
    void knowsOneMajorVersion() {
        assertDoesNotThrow(() -> List.of("39.0.0.Final", "39.1.2.Final").forEach(MessagingInternals::requireKnown));
        for (String other : List.of("38.0.1.Final", "40.0.0.Beta1", "390.0", "8.1.0.GA")) {
            assertRefused("has the version " + other, () -> MessagingInternals.requireKnown(other));
        }
        assertRefused("has the version unknown", () -> MessagingInternals.requireKnown(null));
    }

    @Test
    void namesWhatIsMissing() {
        assertRefused("lacks JMSDestinationDefinitionInjectionSource", () -> MessagingInternals.definesDestination(this));
        assertRefused("lacks MessagingInternalsTest.queues", () -> MessagingInternals.field(this, "queues"));
    }
}
