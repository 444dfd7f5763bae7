package dev.lockstep.timer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import jakarta.ejb.Timer;
import jakarta.ejb.TimerConfig;
import jakarta.ejb.TimerService;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class TimerClockTest {
    private final TimerClock clock = new TimerClock();
    private final List<Timer> singleTimers = new ArrayList<>();

    /** At a start, the poll job finds the next timer before the job of the timers is prepared. */
    @Test
    void ringsOnlyOnceItIsStarted() {
        clock.ejbTimers = proxy(TimerService.class, (service, method, arguments) -> {
            Timer timer = proxy(Timer.class, (any, getInfo, none) -> ((TimerConfig) arguments[arguments.length - 1]).getInfo());
            if (method.getName().equals("createSingleActionTimer")) {
                singleTimers.add(timer);
            }
            return timer;
        });
        AtomicInteger firings = new AtomicInteger();

        ringNow();
        clock.start(firings::incrementAndGet, Duration.ofHours(1));
        ringNow();

        assertEquals(1, firings.get());
    }

    private void ringNow() {
        clock.ringBy(System.nanoTime());
        singleTimers.forEach(clock::ring);
        singleTimers.clear();
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
