package dev.lockstep.platform.rest;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BrowserRulesTest {
    private static final String POP = "/api/v1/pop/queue/q";
    private static final String BROWSER = "Mozilla/5.0 (X11; Linux x86_64)";
    private static final BrowserRules OPEN = rules(Map.of());
    private static final BrowserRules LOCAL = rules(Map.of("lockstep.bind-address", "127.0.0.1"));

    /** The rules of a server that the network can reach, unless the settings say otherwise. */
    private static BrowserRules rules(Map<String, String> settings) {
        Map<String, String> all = new HashMap<>(Map.of("lockstep.bind-address", "0.0.0.0"));
        all.putAll(settings);
        return BrowserRules.of(Settings.of(all));
    }

    /** The code of the refusal; null if the call is admitted. */
    private static ErrorCode refusal(BrowserRules rules, String method, String path, String... headers) {
        try {
            assertTrue(rules.admit(FakeRequest.of(method, path, null, headers), FakeRequest.response(new HashMap<>())));
            return null;
        } catch (Refusal refusal) {
            return refusal.code();
        }
    }

    @ParameterizedTest
    @CsvSource({"localhost:6632", "127.0.0.1:6632", "[::1]:6632", "queue.example.com", "queue:6632"})
    void aProgramMayCallByAnyNameOfAServerThatTheNetworkCanReach(String host) {
        assertEquals(null, refusal(OPEN, "POST", "/api/v1/push", "Host", host));
        assertEquals(null, refusal(OPEN, "GET", POP, "Host", host, "User-Agent", "python-requests/2.32"));
        assertEquals(null, refusal(OPEN, "GET", POP, "Host", host, "User-Agent", "node", "Accept-Language", "*", "Sec-Fetch-Mode", "cors"));
    }

    @ParameterizedTest
    @CsvSource({"localhost:6632,", "api.localhost:6632,", "127.0.0.1:6632,", "[::1]:6632,", "evil.example:6632,UNKNOWN_HOST", "queue:6632,UNKNOWN_HOST"})
    void aServerOfThisMachineAloneAnswersToItsOwnNamesOnly(String host, ErrorCode refused) {
        assertEquals(refused, refusal(LOCAL, "GET", POP, "Host", host));
    }

    @Test
    void namesThatAreListedCountAndOthersDoNot() {
        BrowserRules listed = rules(Map.of("lockstep.allowed-hosts", "queue.example.com, Other.example"));
        assertEquals(null, refusal(listed, "GET", POP, "Host", "Queue.example.com"));
        assertEquals(null, refusal(listed, "GET", POP, "Host", "other.example.:80"));
        assertEquals(null, refusal(listed, "GET", POP, "Host", "10.0.0.7:6632"));
        assertEquals(ErrorCode.UNKNOWN_HOST, refusal(listed, "GET", POP, "Host", "queue.example"));
        assertEquals(null, refusal(listed, "GET", "/health", "Host", "queue.example"));
    }

    /** The page's own host name points to this server, so the browser treats both as the same site. */
    @ParameterizedTest
    @CsvSource({"evil.example:6632,UNKNOWN_HOST", "192.168.0.7:6632,", "queue:6632,", "queue.internal,"})
    void aPageWhoseNamePointsHereIsToldByThatName(String host, ErrorCode refused) {
        assertEquals(refused, refusal(OPEN, "POST", "/api/v1/push", "Host", host, "Origin", "http://" + host, "User-Agent", BROWSER));
        assertEquals(refused, refusal(OPEN, "POST", "/api/v1/push", "Host", host, "Origin", "http://" + host, "User-Agent", "a program"));
        assertEquals(refused, refusal(OPEN, "GET", POP, "Host", host, "User-Agent", "a program", "Accept-Language", "*"));
        BrowserRules withTokens = rules(Map.of("lockstep.jwt.enabled", "true"));
        assertEquals(null, refusal(withTokens, "POST", "/api/v1/push", "Host", host, "Origin", "http://" + host, "User-Agent", BROWSER));
    }

    @ParameterizedTest
    @CsvSource({"cross-site,CROSS_SITE", "same-site,CROSS_SITE", "same-origin,", "none,"})
    void aPageOfAnotherSiteDrivesNothing(String site, ErrorCode refused) {
        assertEquals(refused, refusal(OPEN, "GET", POP, "Host", "localhost:6632", "Sec-Fetch-Site", site, "Sec-Fetch-Mode", "no-cors"));
        assertEquals(refused, refusal(OPEN, "POST", "/api/v1/push", "Host", "localhost:6632", "Sec-Fetch-Site", site));
        assertEquals(refused, refusal(OPEN, "GET", POP, "Host", "localhost:6632", "Sec-Fetch-Site", site, "Sec-Fetch-Mode", "navigate",
            "Sec-Fetch-Dest", "document"));
    }

    @ParameterizedTest
    @CsvSource({"http://localhost:6632,", "http://localhost:3000,CROSS_SITE", "https://evil.example,CROSS_SITE", "null,CROSS_SITE"})
    void whereTheBrowserSaysNoMoreItsOriginDecides(String origin, ErrorCode refused) {
        assertEquals(refused, refusal(OPEN, "POST", "/api/v1/push", "Host", "localhost:6632", "Origin", origin, "User-Agent", BROWSER));
    }

    @ParameterizedTest
    @CsvSource({"http://10.0.0.7:6632/dashboard/,", "http://evil.example/,CROSS_SITE", ",CROSS_SITE"})
    void anImageThatPopsIsToldByItsReferer(String referer, ErrorCode refused) {
        String[] headers = referer == null ? new String[] {"Host", "10.0.0.7:6632", "User-Agent", BROWSER}
            : new String[] {"Host", "10.0.0.7:6632", "User-Agent", BROWSER, "Referer", referer};
        assertEquals(refused, refusal(OPEN, "GET", POP, headers));
        assertEquals(null, refusal(OPEN, "GET", "/api/v1/resources/queues", headers));
    }

    @Test
    void aLinkFromAnotherSiteOpensAPage() {
        assertEquals(null, refusal(OPEN, "GET", "/dashboard/", "Host", "localhost:6632", "Sec-Fetch-Site", "cross-site",
            "Sec-Fetch-Mode", "navigate", "Sec-Fetch-Dest", "document"));
    }

    /** A proxy has replaced the header Host. */
    @ParameterizedTest
    @CsvSource({"GET,/,", "GET,/ui/app.js,", "HEAD,/ui/lib/lit-html.js,", "POST,/ui/app.js,refused", "POST,/,refused", "GET,/api/v1/me,refused",
        "GET,/ui/../api/v1/pop/queue/app.js,refused", "GET,/ui/%2e%2e/api/v1/pop/queue/app.js,refused", "GET,/api/v1/pop/queue/ui/app.js,refused"})
    void onlyTheFilesOfTheConsoleAreOpenToEveryPageAndName(String method, String path, String refused) {
        assertEquals(refused == null ? null : ErrorCode.CROSS_SITE,
            refusal(LOCAL, method, path, "Host", "127.0.0.1:6632", "Origin", "http://queue.example", "Accept", "text/html"));
        assertEquals(refused == null ? null : ErrorCode.UNKNOWN_HOST, refusal(LOCAL, method, path, "Host", "lockstep", "Accept", "text/html"));
    }

    @ParameterizedTest
    @CsvSource({"queue:80,http://queue,", "queue:443,https://queue,", "queue:443,http://queue,CROSS_SITE", "queue:80,https://queue,CROSS_SITE",
        "queue,http://queue:8080,CROSS_SITE", "queue:80,http://queue:8080,CROSS_SITE"})
    void aProxyMayAddTheDefaultPortButNotDropAnother(String host, String origin, ErrorCode refused) {
        assertEquals(refused, refusal(OPEN, "POST", "/api/v1/push", "Host", host, "Origin", origin, "User-Agent", BROWSER));
    }

    /** The console reads a queue whose name looks like a pop, and a proxy has replaced the header Host. */
    @ParameterizedTest
    @CsvSource({"http://queue.example/lockstep/,", "http://queue.example.org/,CROSS_SITE", "http://queue.example:8080/,CROSS_SITE", ",CROSS_SITE"})
    void anAllowedPageIsAlsoToldByItsReferer(String referer, ErrorCode refused) {
        assertEquals(refused, refusal(rules(Map.of("lockstep.allowed-origins", "http://queue.example")), "GET", "/api/v1/resources/queues/popular",
            "Host", "127.0.0.1:6632", "User-Agent", BROWSER, "Referer", referer));
    }

    @Test
    void admitsAnAllowedPageOverPlainHttpByAnyName() {
        BrowserRules shop = rules(Map.of("lockstep.allowed-origins", "http://shop.example"));
        assertEquals(null, refusal(shop, "POST", "/api/v1/push", "Host", "queue.example", "Origin", "http://shop.example", "User-Agent", BROWSER));
        assertEquals(ErrorCode.UNKNOWN_HOST,
            refusal(shop, "POST", "/api/v1/push", "Host", "queue.example", "Origin", "http://queue.example", "User-Agent", BROWSER));
    }

    @Test
    void anAllowedPageCallsAndReadsTheResponse() {
        BrowserRules shop = rules(Map.of("lockstep.allowed-origins", "https://shop.example"));
        Map<String, Object> response = new HashMap<>();
        assertTrue(shop.admit(FakeRequest.of("POST", "/api/v1/push", null, "Host", "queue.internal", "Origin", "https://shop.example",
            "Sec-Fetch-Site", "cross-site"), FakeRequest.response(response)));
        assertEquals("https://shop.example", response.get("Access-Control-Allow-Origin"));

        assertFalse(shop.admit(FakeRequest.of("OPTIONS", "/api/v1/push", null, "Host", "queue.internal", "Origin", "https://shop.example",
            "Access-Control-Request-Method", "POST", "Access-Control-Request-Headers", "content-type"), FakeRequest.response(response)));
        assertEquals(204, response.get("status"));
        assertEquals("content-type", response.get("Access-Control-Allow-Headers"));
        assertEquals(ErrorCode.CROSS_SITE, refusal(shop, "POST", "/api/v1/push", "Host", "queue.internal", "Origin", "https://other.example"));
    }
}
