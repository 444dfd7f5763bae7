package dev.lockstep.worker;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.worker.spi.Mode;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PoolRuleTest {
    private final AtomicLong now = new AtomicLong();
    private final SharingNotice notice = new SharingNotice(now::get);

    private static HandlerPlan plan(int concurrency) {
        return new HandlerPlan("h", "q", "g", true, Mode.TRANSACTIONAL, concurrency, 1, true, 1, 0, Duration.ZERO,
            new HandlerPlan.RetryRule(0, 1, 0, List.of(), false), true, null);
    }

    private static PoolRule rule(int reserved, int beans, int each, int pool) {
        return HandlerPlan.poolRule(List.of(plan(reserved)), Collections.nCopies(beans, plan(each)), pool);
    }

    @ParameterizedTest
    @CsvSource({"25, 30, 4, 32", "25, 1, 4, 32", "25, 2, 1, 30", "25, 0, 4, 28", "0, 300, 4, 7"})
    void beansCountAsOneHandlerOfFourOrAsTheirSum(int reserved, int beans, int each, int smallestPool) {
        IntConsumer require = pool -> HandlerPlan.requirePool(List.of(plan(reserved)), Collections.nCopies(beans, plan(each)), pool);

        assertDoesNotThrow(() -> require.accept(smallestPool));
        String refusal = assertThrows(IllegalStateException.class, () -> require.accept(smallestPool - 1)).getMessage();
        assertTrue(refusal.contains("Set LOCKSTEP_POOL_MAX to " + smallestPool), refusal);
    }

    @ParameterizedTest
    @CsvSource({"1, 7, 32, 28, false", "2, 7, 32, 19, true", "0, 8, 32, 21, true", "0, 30, 123, 120, false", "0, 30, 122, 89, true",
        "20, 30, 32, 4, true", "25, 1, 32, 4, false", "29, 0, 32, 0, false"})
    void beansThatDoNotFitLeaveAQuarterOfThePool(int reserved, int beans, int pool, int turns, boolean needsTurns) {
        assertEquals(turns, rule(reserved, beans, 4, pool).turns());
        assertEquals(needsTurns, rule(reserved, beans, 4, pool).needsTurns());
    }

    @Test
    void theNoticeWaitsForTheLastBeanAndIsRepeatedOnlyForALargerPool() {
        assertEquals(Optional.empty(), noticeAfterStarting(7));
        assertTrue(noticeAfterStarting(30).orElseThrow().matches("30 message-driven .* share 21 .*LOCKSTEP_POOL_MAX=123 .*"));
        assertEquals(Optional.empty(), notice.due());
        assertEquals(Optional.empty(), noticeAfterStarting(30));
        assertTrue(noticeAfterStarting(31).orElseThrow().contains("LOCKSTEP_POOL_MAX=127 "));
    }

    private Optional<String> noticeAfterStarting(int beans) {
        for (int started = 1; started <= beans; started++) {
            notice.follow(rule(0, started, 4, 32));
            now.addAndGet(SharingNotice.SETTLING.toNanos() - 1);
            assertEquals(Optional.empty(), notice.due());
        }
        now.incrementAndGet();
        return notice.due();
    }
}
