package dev.lockstep.platform.job;

import static org.junit.jupiter.api.Assertions.assertEquals;

import jakarta.ejb.Timer;
import jakarta.ejb.TimerConfig;
import jakarta.ejb.TimerService;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TimerClockTest {
    private static final long HOUR = TimeUnit.HOURS.toNanos(1);

    private final TimerClock clock = new TimerClock();
    private final List<Timer> created = new ArrayList<>();
    private final List<Integer> cancelled = new ArrayList<>();
    private final List<String> rung = new ArrayList<>();

    @BeforeEach
    void noteTimers() {
        clock.ejbTimers = proxy(TimerService.class, (service, create, arguments) -> {
            int number = created.size();
            created.add(proxy(Timer.class, (timer, method, none) -> method.getName().equals("cancel") ? cancelled.add(number)
                : ((TimerConfig) arguments[1]).getInfo()));
            return created.get(number);
        });
    }

    @Test
    void eachJobHasOneTimer() {
        set("a", HOUR);
        set("b", HOUR);
        set("a", HOUR / 2);
        clock.ring(created.get(1));
        clock.ring(created.get(2));

        assertEquals(List.of(0), cancelled);
        assertEquals(List.of("b", "a"), rung);
    }

    @Test
    void noTimeoutsPileUpBehindOneThatIsOverdue() {
        set("a", -1);
        set("a", HOUR);
        assertEquals(1, created.size());

        clock.ring(created.get(0));
        set("a", HOUR);
        assertEquals(2, created.size());
        assertEquals(List.of(), cancelled);
    }

    @Test
    void aLostTimerIsReplaced() {
        set("a", -TimerClock.LOST_NANOS);
        set("a", HOUR);

        assertEquals(2, created.size());
        assertEquals(List.of(0), cancelled);
    }

    private void set(String job, long nanos) {
        clock.set(job, System.nanoTime() + nanos, () -> rung.add(job));
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
