package dev.lockstep.claim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.lockstep.claim.PopRequest.Subscription;
import dev.lockstep.group.SubscriptionMode;
import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import jakarta.ws.rs.core.MultivaluedHashMap;
import java.time.Instant;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The query parameters of contract section B.3. */
class PopRequestTest {
    private static UnaryOperator<String> query(String... namesAndValues) {
        MultivaluedHashMap<String, String> query = new MultivaluedHashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            query.add(namesAndValues[i], namesAndValues[i + 1]);
        }
        return query::getFirst;
    }

    private static PopRequest request(String... namesAndValues) {
        return requestWith(Map.of(), namesAndValues);
    }

    private static PopRequest requestWith(Map<String, String> settings, String... namesAndValues) {
        return PopRequest.of(query(namesAndValues), Settings.of(settings));
    }

    private static String refusal(String... parameters) {
        Refusal refusal = assertThrows(Refusal.class, () -> request(parameters));
        assertEquals(ErrorCode.BAD_REQUEST, refusal.code());
        return refusal.getMessage();
    }

    @Test
    void hasDefaults() {
        assertEquals(new PopRequest(200, 1, false, 30_000, "__QUEUE_MODE__", false, 0, new Subscription(SubscriptionMode.NEW_UNASKED, null),
            false), request());
        assertEquals(request(), request("autopilot", "true", "batch", "", "partitions", "", "wait", "", "timeout", "", "consumerGroup",
            "", "autoAck", "",
            "commitOnDelivery", "", "leaseSeconds", "", "subscriptionMode", "", "subscriptionFrom", "", "conflation", ""));
    }

    // -- numbers -------------------------------------------------------------------------------------------

    @ParameterizedTest
    @CsvSource({"1,1", "0,1", "-7,1", "200,200", "100000,100000", "2147483647,2147483647", "2147483648,2147483647",
        "999999999999999999999999999999,2147483647", "-999999999999999999999999999999,1", "+5,5", "007,7"})
    void takesABatchOfAtLeastOne(String text, long batch) {
        number("batch", text, batch, PopRequest::batch);
    }

    @ParameterizedTest
    @CsvSource({"1,1", "0,1", "-1,1", "64,64", "65,64", "99999999999,64"})
    void takesOneTo64Partitions(String text, long partitions) {
        number("partitions", text, partitions, PopRequest::partitions);
    }

    @ParameterizedTest
    @CsvSource({"1,1", "0,1", "-5,1", "2000,2000", "60000,60000", "60001,60000", "99999999999999999999,60000"})
    void waitsForAMinuteAtMost(String text, long timeout) {
        number("timeout", text, timeout, PopRequest::timeoutMillis);
    }

    @ParameterizedTest
    @CsvSource({"1,1", "0,0", "-3,0", "60,60", "3155760000,3155760000", "3155760001,3155760000"})
    void ignoresALeaseBelowASecond(String text, long seconds) {
        number("leaseSeconds", text, seconds, PopRequest::leaseSeconds);
    }

    private static void number(String name, String text, long expected, ToLongFunction<PopRequest> field) {
        assertEquals(expected, field.applyAsLong(request(name, text)));
    }

    @ParameterizedTest
    @CsvSource({"batch", "partitions", "timeout", "leaseSeconds"})
    void refusesWhatIsNoNumber(String name) {
        for (String text : new String[] {"x", "1.5", "1e3", "0x10", " 1", "1 ", "--1", "\u0661", "null",
            "9999999999999999999999999999999"}) {
            assertEquals(name + " must be an integer", refusal(name, text));
        }
    }

    @Test
    void limitsTheServersTimeoutToo() {
        assertEquals(60_000, requestWith(Map.of("DEFAULT_TIMEOUT", "90000")).timeoutMillis());
        assertEquals(10, requestWith(Map.of("DEFAULT_TIMEOUT", "10")).timeoutMillis());
    }

    // -- flags ---------------------------------------------------------------------------------------------

    @ParameterizedTest
    @CsvSource({"true,true", "TRUE,true", "1,true", "false,false", "False,false", "0,false"})
    void readsFlags(String text, boolean expected) {
        assertEquals(expected, request("wait", text).waits());
        assertEquals(expected, request("conflation", text).conflation());
        assertEquals(expected, request("autoAck", text).autoAck());
        assertEquals(expected, request("commitOnDelivery", text).autoAck());
    }

    @Test
    void acksOnDeliveryByEitherName() {
        assertEquals(true, request("autoAck", "false", "commitOnDelivery", "true").autoAck());
        assertEquals(true, request("autoAck", "true", "commitOnDelivery", "false").autoAck());
    }

    @ParameterizedTest
    @CsvSource({"wait", "autoAck", "commitOnDelivery", "conflation"})
    void refusesWhatIsNoFlag(String name) {
        for (String text : new String[] {"x", "yes", "2", "-1", " true", "null"}) {
            assertEquals(name + " must be true or false", refusal(name, text));
        }
    }

    // -- group and subscription ----------------------------------------------------------------------------

    @Test
    void takesAnyTextAsAGroup() {
        assertEquals("a/b 'c' \u65e5", request("consumerGroup", "a/b 'c' \u65e5").group());
        assertEquals("consumerGroup holds a NUL", refusal("consumerGroup", "a\0"));
    }

    @ParameterizedTest
    @CsvSource({"all,ALL", "ALL,ALL", "from_beginning,ALL", "earliest,ALL", "new,NEW", "NEW,NEW", "new-only,NEW", "Latest,NEW"})
    void readsEveryModeButThoseForNewMessagesAsAll(String text, SubscriptionMode mode) {
        assertEquals(new Subscription(mode, null), request("subscriptionMode", text).subscription());
    }

    @Test
    void takesTheServersModeByDefault() {
        Map<String, String> all = Map.of("DEFAULT_SUBSCRIPTION_MODE", "all");
        assertEquals(SubscriptionMode.ALL, requestWith(all).subscription().mode());
        assertEquals(SubscriptionMode.NEW_BY_SETTING, requestWith(Map.of("DEFAULT_SUBSCRIPTION_MODE", "new")).subscription().mode());
        assertEquals(SubscriptionMode.NEW, requestWith(all, "subscriptionMode", "new").subscription().mode());
    }

    @Test
    void startsWithNewMessagesFromNow() {
        assertEquals(new Subscription(SubscriptionMode.NEW, null), request("subscriptionFrom", "now", "subscriptionMode",
            "all").subscription());
        assertEquals(new Subscription(SubscriptionMode.NEW, null), request("subscriptionFrom", "NOW").subscription());
    }

    @ParameterizedTest
    @ValueSource(strings = {"2026-03-01T12:00:00.000001Z", "2026-03-01T13:00:00.000001+01:00"})
    void prefersAnInstantToTheMode(String from) {
        assertEquals(new Subscription(SubscriptionMode.TIMESTAMP, Instant.parse("2026-03-01T12:00:00.000001Z")),
            request("subscriptionFrom", from, "subscriptionMode", "all").subscription());
    }

    @ParameterizedTest
    @ValueSource(strings = {"yesterday", "01.03.2026", "+999999999-01-01T00:00:00Z", "1772366400000"})
    void refusesWhatIsNoInstantUnlessTheModeIsAll(String from) {
        assertEquals(new Subscription(SubscriptionMode.ALL, null), request("subscriptionFrom", from, "subscriptionMode",
            "all").subscription());
        assertEquals("subscriptionFrom must be an ISO-8601 instant, such as 2026-10-01T09:00:00Z", refusal("subscriptionFrom", from));
    }

    @ParameterizedTest
    @CsvSource({"batch", "wait", "subscriptionMode", "subscriptionFrom", "namespace", "task"})
    void refusesANul(String name) {
        Refusal refusal = assertThrows(Refusal.class, () -> PopRequest.text(query(name, "a\0"), name));
        assertEquals(name + " holds a NUL", refusal.getMessage());
    }

    @Test
    void takesTheFirstOfRepeatedParameters() {
        assertEquals(3, request("batch", "3", "batch", "4").batch());
        assertEquals("", PopRequest.text(query(), "namespace"));
    }

    @Test
    void leasesForAMinuteInADiscovery() {
        assertEquals(60, request().discovering().leaseSeconds());
        assertEquals(60, request("leaseSeconds", "-1").discovering().leaseSeconds());
        assertEquals(5, request("leaseSeconds", "5").discovering().leaseSeconds());
    }
}
