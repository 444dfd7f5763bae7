package dev.lockstep.host;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.testing.Management;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** An operator's filters on the host of the shop, and generated spellings of the paths that they or the shop itself close. */
@NullMarked
public final class HostRules {
    private static final int SPELLINGS = 60;
    private static final List<String> DETOURS =
        List.of("", "", "", "/", "/.", "/%2e", "/a/..", "/a/%2e%2E", "/a/.%2e", "/a/%2e/..", "/a/b/%2e%2e/..", "/a/b/../%2e%2e");
    private static final List<String> RULES = List.of("path-prefix('/shop/echo/board') -> response-code(403)",
        "path('/shop/echo/l\u00f6hne') -> response-code(403)", "equals('%{q,role}', 'a@b') -> response-code(403)",
        "path('/old') -> rewrite('/shop/echo%q')", "path('/older') -> rewrite('/shop/echo/a%%40b')");

    private HostRules() {}

    /** They have the default priority, which is the highest that a configuration can give. */
    public static void add(Management management, String server, String host) {
        for (int i = 0; i < RULES.size(); i++) {
            String rule = RULES.get(i);
            management.execute("add", request -> request.get("expression").set(rule),
                "subsystem", "undertow", "configuration", "filter", "expression-filter", "rule-" + i);
            management.execute("add", request -> request.get("operation-headers", "allow-resource-service-restart").set(true),
                "subsystem", "undertow", "server", server, "host", host, "filter-ref", "rule-" + i);
        }
    }

    public static void assertHold(Visitor visitor) throws IOException {
        List<String> wrong = new ArrayList<>();
        Random random = new Random(1);
        // by the host, by a rule of the WAR, and by its constraint
        for (String closed : List.of("shop/echo/board/x", "shop/echo/l%C3%B6hne", "shop/echo/staff/x", "shop/echo/admin/x")) {
            for (int i = 0; i < SPELLINGS; i++) {
                expect("403", visitor, spelling(closed, random), wrong);
            }
        }
        for (int i = 0; i < SPELLINGS; i++) {
            expect("200 /echo /open/x {}", visitor, spelling("shop/echo/open/x", random), wrong);
        }
        expect("403", visitor, "/shop/echo/a/%2e/../board/x", wrong);
        expect("403", visitor, "/shop/echo?r%6Fle=a%40b", wrong);
        expect("200 /echo null {q=[a@b, %40]}", visitor, "/old?q=a%40b&q=%2540", wrong);
        expect("200 /echo /a%40b {}", visitor, "/older", wrong);
        assertEquals(List.of(), wrong);
    }

    private static void expect(String expected, Visitor visitor, String target, List<String> wrong) throws IOException {
        String answer = visitor.get(target);
        if (!answer.equals(expected)) {
            wrong.add(target + " => " + answer);
        }
    }

    private static String spelling(String path, Random random) {
        return Stream.of(path.split("/")).map(segment -> DETOURS.get(random.nextInt(DETOURS.size())) + "/"
            + (random.nextInt(3) == 0 ? "%%%02x".formatted((int) segment.charAt(0)) + segment.substring(1) : segment)
            + (random.nextInt(6) == 0 ? ";v=1" : "")).collect(Collectors.joining());
    }
}
