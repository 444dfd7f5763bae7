package dev.lockstep.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.lockstep.client.Gateway;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.Management;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Whatever a proxy does to its requests, the console works or says what to change. */
interface BehindProxies {
    Browser browser();

    private void leaveAfter(String... statuses) {
        browser().leave();
        assertEquals(List.of(), browser().complaints().stream()
            .filter(line -> List.of(statuses).stream().noneMatch(line::contains)).toList());
    }

    /** A name other than localhost, so that the browser does not take the address for secure. */
    private static String origin(Gateway proxy) {
        return "http://" + Browser.OTHER_NAME + ":" + proxy.port();
    }

    private static long loggedWith(String text) throws IOException {
        try (Management management = Management.ofTestServer()) {
            return new String(Files.readAllBytes(management.log()), StandardCharsets.UTF_8).lines()
                .filter(line -> line.contains(text)).count();
        }
    }

    @Test
    @Tag("release")
    default void showsItsDataAndNamesTheSettingIfAProxyChangesTheHost() throws IOException {
        String queue = Broker.unique("proxied");
        Broker.ofTestServer().push(queue, "p", "m", 1);
        try (Gateway proxy = new Gateway(Map.of("/lockstep/", "/"))) {
            String setting = "LOCKSTEP_ALLOWED_ORIGINS=" + origin(proxy);
            browser().wide("light");
            browser().visit(origin(proxy) + "/lockstep/#/queues/" + queue);
            browser().awaitText("main h1", queue);
            browser().awaitText(".band", setting);
            assertEquals(List.of(), browser().all("#not-started"));
            browser().look("changed-host");

            browser().press("Pause the queue…");
            browser().press("Pause");
            browser().awaitText("dialog .remark", setting);
            assertFalse(Http.ofTestServer().get("/api/v1/pauses").text().contains(queue));
            assertEquals(1, loggedWith(origin(proxy)));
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
        try (Gateway proxy = new Gateway(Map.of("/stripped", "/", "/kept/", "/kept/", "/part/", "/", "/part/api/", "/none/"))) {
            browser().wide("light");
            browser().visit(origin(proxy) + "/stripped");
            browser().awaitText("#not-started", "must end with a slash");
            browser().look("no-slash");
            browser().visit(origin(proxy) + "/kept/");
            browser().awaitText("body", "must strip its prefix");
            browser().visit(origin(proxy) + "/part/");
            browser().awaitText("main", "must forward");
            leaveAfter("404", "403", "MIME type");
        }
    }
}
