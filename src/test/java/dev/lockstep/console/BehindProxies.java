package dev.lockstep.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.Management;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Whatever a proxy does to its requests, the console works or says what to change. */
interface BehindProxies {
    Browser browser();

    private void leaveAfter(String... statuses) {
        browser().leave();
        assertEquals(List.of(), browser().complaints().stream()
            .filter(line -> List.of(statuses).stream().noneMatch(line::contains)).toList());
    }

    private static long loggedWith(String text) throws IOException {
        try (Management management = Management.ofTestServer()) {
            return new String(Files.readAllBytes(management.log()), StandardCharsets.UTF_8).lines()
                .filter(line -> line.contains(text)).count();
        }
    }

    @Test
    default void showsItsDataAndNamesTheSettingIfAProxyChangesTheHost() throws IOException {
        String queue = Broker.unique("proxied");
        Broker.ofTestServer().push(queue, "p", "m", 1);
        try (PlainProxy proxy = new PlainProxy(Map.of("/lockstep/", "/"))) {
            String setting = "LOCKSTEP_ALLOWED_ORIGINS=" + proxy.origin();
            browser().wide("light");
            browser().visit(proxy.origin() + "/lockstep/#/queues/" + queue);
            browser().awaitText("main h1", queue);
            browser().awaitText(".band", setting);
            assertEquals(List.of(), browser().all("#not-started"));
            browser().look("changed-host");

            browser().press("Pause the queue…");
            browser().press("Pause");
            browser().awaitText("dialog .remark", setting);
            assertFalse(Http.ofTestServer().get("/api/v1/pauses").text().contains(queue));
            assertEquals(1, loggedWith(proxy.origin()));
            leaveAfter("403");
        }
    }

    @Test
    default void namesTheSettingForAnUnknownHost() {
        browser().wide("light");
        browser().visit("http://" + Browser.OTHER_NAME + ":" + Integer.getInteger("test.http.port"));
        browser().awaitText("main", "host name " + Browser.OTHER_NAME + "; LOCKSTEP_ALLOWED_HOSTS");
        browser().look("unknown-host");
        leaveAfter("403");
    }

    @Test
    default void saysWhatIsWrongWithAPath() throws IOException {
        try (PlainProxy proxy = new PlainProxy(Map.of("/stripped", "/", "/kept/", "/kept/", "/part/", "/", "/part/api/", "/none/"))) {
            browser().wide("light");
            browser().visit(proxy.origin() + "/stripped");
            browser().awaitText("#not-started", "must end with a slash");
            browser().look("no-slash");
            browser().visit(proxy.origin() + "/kept/");
            browser().awaitText("body", "must strip its prefix");
            browser().visit(proxy.origin() + "/part/");
            browser().awaitText("main", "must forward");
            leaveAfter("404", "403", "MIME type");
        }
    }
}
