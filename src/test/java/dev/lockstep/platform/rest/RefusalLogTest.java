package dev.lockstep.platform.rest;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.platform.error.Refusal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import org.junit.jupiter.api.Test;

class RefusalLogTest {
    private final List<String> lines = new ArrayList<>();
    private final BrowserRules rules = new BrowserRules(List.of(), List.of(), true, false, new RefusalLog(lines::add));

    private void refuse(String... headers) {
        assertThrows(Refusal.class,
            () -> rules.admit(FakeRequest.of("POST", "/api/v1/push", null, headers), FakeRequest.response(new HashMap<>())));
    }

    @Test
    void logsOnceWhatAProxyMayHaveCaused() {
        for (int i = 0; i < 2; i++) {
            refuse("Host", "lockstep");
            refuse("Host", "127.0.0.1:6632", "Origin", "http://queue.example");
            refuse("Host", "127.0.0.1:6632", "Origin", "https://other.example", "Sec-Fetch-Site", "cross-site");
        }
        assertEquals(2, lines.size(), lines::toString);
        assertTrue(lines.get(0).matches(".* lockstep\\..*LOCKSTEP_ALLOWED_HOSTS.*"), lines::toString);
        assertTrue(lines.get(1).matches(".*http://queue.example.*127.0.0.1:6632.*LOCKSTEP_ALLOWED_ORIGINS.*"), lines::toString);
    }

    @Test
    void saysWhenItStops() {
        for (int i = 0; i <= RefusalLog.MAX_LINES; i++) {
            refuse("Host", "name-" + i);
        }
        assertEquals(RefusalLog.MAX_LINES, lines.size());
        assertFalse(lines.get(RefusalLog.MAX_LINES - 2).contains("No further"));
        assertTrue(lines.get(RefusalLog.MAX_LINES - 1).contains("No further"));
    }

    @Test
    void keepsAHeaderShortAndOnOneLine() {
        String rest = "x".repeat(RefusalLog.MAX_HEADER_LENGTH - 1);
        refuse("Host", "localhost", "Origin", "\n" + rest + "y");
        assertTrue(lines.get(0).contains(" \\n" + rest + ", "), lines::toString);
    }
}
