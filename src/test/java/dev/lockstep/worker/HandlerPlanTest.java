package dev.lockstep.worker;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.schedule.ScheduleDefinition;
import dev.lockstep.worker.spi.DeployedHandler;
import dev.lockstep.worker.spi.Mode;
import dev.lockstep.worker.spi.QueueHandler;
import dev.lockstep.worker.spi.Retry;
import dev.lockstep.worker.spi.Scheduled;
import dev.lockstep.worker.spi.Subscribe;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HandlerPlanTest {
    private static final long LONGEST = 9_007_199_254_740L;

    private static HandlerPlan plan(Class<?> type) {
        return HandlerPlan.of(type, type.getAnnotation(QueueHandler.class), false);
    }

    @QueueHandler(queue = "q")
    private static class Plain {
    }

    @QueueHandler(queue = "q", group = "g", subscription = Subscribe.NEW, mode = Mode.REGULAR, concurrency = 1000, maxInFlight = 100_000,
            messagesPerAck = 1000, leaseSeconds = 86_400, timeoutSeconds = 110,
            retry = @Retry(delayMillis = LONGEST, multiplier = 100, maxDelayMillis = LONGEST))
    private static class Largest {
    }

    @Test
    void hasDefaults() {
        HandlerPlan plan = plan(Plain.class);
        assertEquals(List.of("__QUEUE_MODE__", 1, 1, true, true),
            List.of(plan.group(), plan.concurrency(), plan.batch(), plan.isTransactional(), plan.startsOnDeployment()));
        assertEquals(Boolean.TRUE, plan.fromStart());
        assertEquals(1, plan.messagesPerAck());
    }

    @Test
    void acceptsValuesAtTheLimits() {
        HandlerPlan plan = plan(Largest.class);
        assertEquals(100, plan.batch());
        assertEquals(1000, plan.withConcurrency(2).messagesPerAck());
        assertEquals(LONGEST, plan.retry().delayAfter(1));
        assertEquals(Boolean.FALSE, plan.fromStart());
    }

    @QueueHandler(queue = "q", group = "g")
    private static class ByDefault {
    }

    @Test
    void usesTheServersStartingPointUnlessTheHandlerHasOne() {
        assertNull(plan(ByDefault.class).fromStart());
    }

    @QueueHandler(queue = "q", group = "g", where = "headers.n > 5")
    private static class NeverMatching {
    }

    @QueueHandler(queue = "q", group = "g", where = "[[\"data.n\",\"exists\",false]]")
    private static class MatchingTheOpposite {
    }

    @QueueHandler(queue = "q", group = "g", where = "data.account = 1541815603606036481")
    private static class Rounded {
    }

    @Test
    void refusesAFilterThatCannotMeanWhatItSays() {
        assertThrows(IllegalArgumentException.class, () -> plan(Rounded.class));
        assertThrows(IllegalArgumentException.class, () -> plan(NeverMatching.class));
        assertThrows(IllegalArgumentException.class, () -> plan(MatchingTheOpposite.class));
    }

    @QueueHandler(queue = "")
    private static class NoQueue {
    }

    @QueueHandler(queue = "q", concurrency = 0)
    private static class NoConcurrency {
    }

    @QueueHandler(queue = "q", concurrency = 1001)
    private static class MuchConcurrency {
    }

    @QueueHandler(queue = "q", concurrency = 2, maxInFlight = 1)
    private static class FewInFlight {
    }

    @QueueHandler(queue = "q", maxInFlight = 100_001)
    private static class ManyInFlight {
    }

    @QueueHandler(queue = "q", mode = Mode.REGULAR, messagesPerAck = 0)
    private static class NonePerAck {
    }

    @QueueHandler(queue = "q", mode = Mode.REGULAR, messagesPerAck = 1001)
    private static class ManyPerAck {
    }

    @QueueHandler(queue = "q", messagesPerAck = 2)
    private static class SharedAckInTransaction {
    }

    @QueueHandler(queue = "q", leaseSeconds = -1)
    private static class NegativeLease {
    }

    @QueueHandler(queue = "q", leaseSeconds = 86_401)
    private static class LongLease {
    }

    @QueueHandler(queue = "q", timeoutSeconds = 111)
    private static class LongTimeout {
    }

    @QueueHandler(queue = "q", retry = @Retry(delayMillis = -1))
    private static class NegativeDelay {
    }

    @QueueHandler(queue = "q", retry = @Retry(delayMillis = LONGEST + 1))
    private static class LongDelay {
    }

    @QueueHandler(queue = "q", retry = @Retry(maxDelayMillis = LONGEST + 1))
    private static class LongMaximum {
    }

    @QueueHandler(queue = "q", retry = @Retry(multiplier = 0.9))
    private static class Shrinking {
    }

    @QueueHandler(queue = "q", retry = @Retry(multiplier = Double.NaN))
    private static class NoNumber {
    }

    @Test
    void namesTheHandlerWhoseValueIsOutOfRange() {
        for (Class<?> type : List.of(NoQueue.class, NoConcurrency.class, MuchConcurrency.class, FewInFlight.class, ManyInFlight.class,
                NegativeLease.class, LongLease.class, LongTimeout.class, NegativeDelay.class, LongDelay.class, LongMaximum.class,
                Shrinking.class, NoNumber.class, NonePerAck.class, ManyPerAck.class, SharedAckInTransaction.class)) {
            IllegalArgumentException refusal = assertThrows(IllegalArgumentException.class, () -> plan(type), type.getName());
            assertTrue(refusal.getMessage().contains(type.getName()), refusal.getMessage());
        }
    }

    @QueueHandler(queue = "q", messagesPerTransaction = 1000)
    private static class Lists {
    }

    @Test
    void onlyAListHandlerGetsSeveralMessagesInACall() {
        assertEquals(1000, HandlerPlan.of(Lists.class, Lists.class.getAnnotation(QueueHandler.class), true).messagesPerCall());
        assertEquals(1, plan(Lists.class).messagesPerCall());
        assertEquals(1, plan(Largest.class).messagesPerCall());
    }

    @Test
    void refusesAListHandlerInRegularMode() {
        String refusal = assertThrows(IllegalArgumentException.class,
            () -> HandlerPlan.of(Largest.class, Largest.class.getAnnotation(QueueHandler.class), true)).getMessage();
        assertTrue(refusal.contains("Largest") && refusal.contains("the mode of a ListHandler must be TRANSACTIONAL"), refusal);
    }

    private static Duration timeout(Mode mode, String timeout, int seconds) {
        Map<String, Object> values = Map.of("mode", mode, "timeout", timeout, "timeoutSeconds", seconds);
        QueueHandler plain = Plain.class.getAnnotation(QueueHandler.class);
        QueueHandler options = (QueueHandler) Proxy.newProxyInstance(Plain.class.getClassLoader(), new Class<?>[] {QueueHandler.class},
            (proxy, option, arguments) -> values.getOrDefault(option.getName(), option.invoke(plain)));
        return HandlerPlan.of(Plain.class, options, false).timeout();
    }

    @ParameterizedTest
    @CsvSource({"TRANSACTIONAL, '', 0, PT0S", "TRANSACTIONAL, '', 110, PT110S", "TRANSACTIONAL, 0, 0, PT0S", "TRANSACTIONAL, 1s, 0, PT1S",
        "TRANSACTIONAL, 1500ms, 0, PT1.5S", "TRANSACTIONAL, 110s, 0, PT110S", "REGULAR, '', 5, PT0S", "REGULAR, 1ms, 0, PT0.001S",
        "REGULAR, 10m, 0, PT10M", "REGULAR, 6h, 0, PT6H", "REGULAR, PT6H, 0, PT6H", "REGULAR, 104249d, 0, P104249D"})
    void readsTheTimeout(Mode mode, String timeout, int seconds, Duration expected) {
        assertEquals(expected, timeout(mode, timeout, seconds));
    }

    @ParameterizedTest
    @CsvSource({"TRANSACTIONAL, 999ms, 0, 1s to 110s", "TRANSACTIONAL, 110001ms, 0, 1s to 110s", "TRANSACTIONAL, 5s, 5, only one of",
        "REGULAR, 5s, 5, only one of", "REGULAR, -PT1S, 0, 1ms to", "REGULAR, 104250d, 0, 1ms to", "REGULAR, 30, 0, such as 30s",
        "REGULAR, soon, 0, such as 30s"})
    void refusesAnInvalidTimeout(Mode mode, String timeout, int seconds, String advice) {
        String refusal = assertThrows(IllegalArgumentException.class, () -> timeout(mode, timeout, seconds)).getMessage();
        assertTrue(refusal.contains(advice), refusal);
    }

    private static HandlerPlan plan(Mode mode, int concurrency) {
        return new HandlerPlan("h", "q", "g", true, mode, concurrency, 1, true, 1, 0, Duration.ZERO,
            new HandlerPlan.RetryRule(0, 1, 0, List.of(), false), true, null);
    }

    @Test
    void needsAConnectionForEachTransactionalMessageTheListenerAndTwoMore() {
        List<HandlerPlan> plans = List.of(plan(Mode.TRANSACTIONAL, 20), plan(Mode.TRANSACTIONAL, 10), plan(Mode.REGULAR, 900));
        assertDoesNotThrow(() -> HandlerPlan.requirePool(plans, 33));
        IllegalStateException refusal = assertThrows(IllegalStateException.class, () -> HandlerPlan.requirePool(plans, 32));
        assertTrue(refusal.getMessage().contains("Set LOCKSTEP_POOL_MAX to 33"), refusal.getMessage());
        assertTrue(refusal.getMessage().contains("create-system-properties lockstep.pool.max=33"), refusal.getMessage());
    }

    @Test
    void regularHandlersNeedNoConnections() {
        assertDoesNotThrow(() -> HandlerPlan.requirePool(List.of(plan(Mode.REGULAR, 900)), 2));
    }

    @QueueHandler(queue = "q", group = "g")
    @Scheduled(cron = "30 2 * * *", timeZone = "Europe/Berlin", payload = "{\"a\":1}")
    private static class Nightly {
    }

    @QueueHandler(queue = "q")
    @Scheduled(cron = "30 2 * *")
    private static class Incomplete {
    }

    @QueueHandler(queue = "q")
    @Scheduled(everySeconds = 60, payload = "{")
    private static class Unreadable {
    }

    private static ScheduleDefinition schedule(Class<?> type) {
        return HandlerPlan.schedule(new DeployedHandler(type, type.getAnnotation(QueueHandler.class), type.getAnnotation(Scheduled.class),
            (message, context) -> null, null, event -> { }));
    }

    @Test
    void schedulesMessagesForItsQueue() {
        ScheduleDefinition schedule = schedule(Nightly.class);
        assertEquals(Nightly.class.getName(), schedule.name());
        assertEquals("q g {\"a\":1}", schedule.message().queue() + " " + schedule.consumerGroup() + " " + schedule.message().payload().text());
    }

    @Test
    void refusesAScheduleThatIsInvalid() {
        for (Class<?> invalid : List.of(Incomplete.class, Unreadable.class)) {
            assertTrue(assertThrows(IllegalArgumentException.class, () -> schedule(invalid)).getMessage().contains(invalid.getName() + " is invalid: "));
        }
    }

    @QueueHandler(queue = "q")
    @Scheduled(cron = "0 9, 17 * * *")
    private static class SpaceInAList {
    }

    @QueueHandler(queue = "q")
    @Scheduled(cron = "0 9,\u00a017 * * *")
    private static class NoBreakSpaceInAList {
    }

    @QueueHandler(queue = "q")
    @Scheduled(cron = "0\u00a09,17\u202f* * *")
    private static class CopiedFromAPage {
    }

    @Test
    void refusesASpaceInAListOfACronExpression() {
        for (Class<?> type : List.of(SpaceInAList.class, NoBreakSpaceInAList.class)) {
            assertTrue(assertThrows(IllegalArgumentException.class, () -> schedule(type)).getMessage().contains("space beside a comma"));
        }
        assertEquals("0 9,17 * * *", schedule(CopiedFromAPage.class).timing().cron());
    }
}
