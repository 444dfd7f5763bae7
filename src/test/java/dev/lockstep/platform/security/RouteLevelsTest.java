package dev.lockstep.platform.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.platform.security.Routes.Route;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import java.lang.reflect.Method;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares the level of each route with the contract (section G). */
class RouteLevelsTest {
    /** The level of the first pattern that matches "VERB path". A route without a match needs a decision. */
    private static final Map<String, AccessLevel> CONTRACT = contract();

    static List<Route> routes() {
        return Routes.all();
    }

    @ParameterizedTest
    @MethodSource("routes")
    void declaresTheLevelOfTheContract(Route route) {
        AccessLevel expected = CONTRACT.entrySet().stream().filter(row -> route.toString().matches(row.getKey())).findFirst()
                .orElseThrow(() -> new AssertionError(route + " is in none of the contract's rows: decide who may call it")).getValue();

        assertEquals(expected, route.level());
    }

    @Test
    void findsTheRoutesOfTheContract() {
        Set<String> routes = Routes.all().stream().map(Route::toString).collect(Collectors.toCollection(TreeSet::new));

        assertTrue(routes.containsAll(Set.of("POST /api/v1/push", "GET /api/v1/pop", "GET /api/v1/pop/queue/{queue}",
                "POST /api/v1/ack/batch", "POST /api/v1/transaction", "GET /api/v1/kv/{ns}/{key}", "POST /api/v1/timers", "GET /health")),
                routes::toString);
    }

    @Test
    void refusesARouteWithoutALevel() {
        assertUndeclared(Undeclared.class, "look");
    }

    @Test
    void appliesALevelForReadingToGetMethodsOnly() {
        assertEquals(AccessLevel.READ_ONLY, RouteLevels.of(Reading.class, method(Reading.class, "look")));
        assertUndeclared(Reading.class, "change");
        assertUndeclared(Open.class, "change");
    }

    @Test
    void prefersTheLevelOfTheMethod() {
        assertEquals(AccessLevel.ADMIN, RouteLevels.of(Reading.class, method(Reading.class, "remove")));
        assertEquals(AccessLevel.READ_WRITE, RouteLevels.of(Working.class, method(Working.class, "change")));
    }

    @Test
    void requiresEachRouteToSayHowItsQueueIsFound() {
        Routes.all().forEach(route -> RouteLevels.requireParameter(route.resource(), route.method()));
        assertEquals(QueueFrom.Source.NOWHERE, RouteLevels.queueOf(Reading.class, method(Reading.class, "look")));
        assertNoStart(Undeclared.class, "look", " is a route without a @QueueFrom");
        assertNoStart(Working.class, "change", " is a route without a @QueueFrom");
        assertNoStart(Reading.class, "change", " has no parameter queue in its PATH");
        assertNoStart(Reading.class, "remove", " has no parameter queue in its QUERY");
    }

    private static void assertNoStart(Class<?> resource, String name, String why) {
        Method method = method(resource, name);

        assertEquals(resource.getName() + "." + name + why,
            assertThrows(IllegalStateException.class, () -> RouteLevels.requireParameter(resource, method)).getMessage());
    }

    private static void assertUndeclared(Class<?> resource, String method) {
        String message = assertThrows(IllegalStateException.class, () -> RouteLevels.of(resource, method(resource, method))).getMessage();

        assertEquals(resource.getName() + "." + method + " is a route without a @RequiredLevel", message);
    }

    private static Method method(Class<?> type, String name) {
        try {
            return type.getDeclaredMethod(name);
        } catch (NoSuchMethodException e) {
            throw new AssertionError(e);
        }
    }

    private static Map<String, AccessLevel> contract() {
        Map<String, AccessLevel> rows = new LinkedHashMap<>();
        rows.put("GET /(health|metrics|metrics/prometheus)", AccessLevel.PUBLIC);
        rows.put("\\w+ /api/v1/system/.*", AccessLevel.ADMIN);
        rows.put("\\w+ /api/v1/cells.*", AccessLevel.ADMIN);
        rows.put("POST /api/v1/stats/refresh", AccessLevel.ADMIN);
        rows.put("DELETE /api/v1/resources/(queues/\\{queue}(/messages)?|tenant)", AccessLevel.ADMIN);
        rows.put("DELETE /api/v1/consumer-groups/.*", AccessLevel.ADMIN);
        rows.put("(DELETE /api/v1/(dlq|archive)|POST /api/v1/dlq/delete)", AccessLevel.ADMIN);
        rows.put("POST /api/v1/resources/queues/[^/]+/cancel-jobs", AccessLevel.ADMIN);
        rows.put("POST /api/v1/(push|timers)", AccessLevel.WRITE_ONLY);
        rows.put("GET /api/v1/pop(/.*)?", AccessLevel.READ_WRITE);
        rows.put("(POST|DELETE) /api/v1/resources/queues/[^/]+/(delayed|jobs)/.+", AccessLevel.READ_WRITE);
        rows.put("POST /api/v1/(resources/kv/list|consumer-groups/positions|fetch(/offsets)?|partitions/changed)", AccessLevel.READ_ONLY);
        rows.put("GET /api/v1/me|POST /api/v1/intake/hint", AccessLevel.ANY_ROLE);
        rows.put("GET /api/v1/(attention|bundles|kv|timers|resources|messages|consumer-groups|dlq|traces|status|analytics)(/.*)?", AccessLevel.READ_ONLY);
        rows.put("GET /api/v1/(archive|pauses|schedules|steps|audit|search|workers)(/.*)?", AccessLevel.READ_ONLY);
        rows.put("POST /api/v1/(ack(/batch)?|lease/\\{\\w+}/extend|transaction(/batch)?|configure|kv|traces|locks)", AccessLevel.READ_WRITE);
        rows.put("POST /api/v1/lease/heartbeat", AccessLevel.READ_WRITE);
        rows.put("POST /api/v1/consumer-groups/.*/(seek|subscription)", AccessLevel.READ_WRITE);
        rows.put("(PUT|DELETE) /api/v1/kv/.*", AccessLevel.READ_WRITE);
        rows.put("(POST|DELETE) /api/v1/timers/.*", AccessLevel.READ_WRITE);
        rows.put("POST /api/v1/(dlq/(\\{\\w+}/)?replay|messages/.*/retry)", AccessLevel.READ_WRITE);
        rows.put("DELETE /api/v1/messages/.*", AccessLevel.READ_WRITE);
        rows.put("(PUT|POST|DELETE) /api/v1/schedules/.*", AccessLevel.READ_WRITE);
        rows.put("(POST|DELETE) /api/v1/pauses(/.*)?", AccessLevel.READ_WRITE);
        rows.put("POST /api/v1/resources/partitions/\\{\\w+}/(release|retry|skip)", AccessLevel.READ_WRITE);
        rows.put("POST /api/v1/pull/(open|check|join|close|peek|take|release|shorten)", AccessLevel.READ_WRITE);
        rows.put("POST /streams/v1/(queries|cycle|claim|state/partitions)", AccessLevel.READ_WRITE);
        rows.put("POST /streams/v1/state/get", AccessLevel.READ_ONLY);
        return rows;
    }

    static class Undeclared {
        @GET
        void look() {}
    }

    @RequiredLevel(AccessLevel.READ_ONLY)
    @QueueFrom(QueueFrom.Source.NOWHERE)
    static class Reading {
        @GET
        void look() {}

        @POST
        @QueueFrom(QueueFrom.Source.PATH)
        void change() {}

        @POST
        @QueueFrom(QueueFrom.Source.QUERY)
        @RequiredLevel(AccessLevel.ADMIN)
        void remove() {}
    }

    @RequiredLevel(AccessLevel.PUBLIC)
    static class Open {
        @POST
        void change() {}
    }

    @RequiredLevel(AccessLevel.READ_WRITE)
    @QueueFrom(QueueFrom.Source.CODE)
    static class Working {
        @POST
        void change() {}
    }
}
