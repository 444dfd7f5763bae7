package dev.lockstep.group;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.platform.configuration.Settings;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SubscriptionModeTest {
    @Test
    void aHandlerStartsAtTheFirstMessageUnlessTheOperatorHasChosen() {
        assertEquals("all", SubscriptionMode.ofHandlers(Settings.of(Map.of())).wireName());
        assertEquals("new", SubscriptionMode.ofHandlers(Settings.of(Map.of("DEFAULT_SUBSCRIPTION_MODE", "new"))).wireName());
        assertEquals("new", SubscriptionMode.byDefault(Settings.of(Map.of())).wireName());
    }
}
