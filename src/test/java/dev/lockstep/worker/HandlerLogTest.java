package dev.lockstep.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.System.Logger.Level;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HandlerLogTest {
    private final List<String> lines = new ArrayList<>();
    private final AtomicLong nanos = new AtomicLong();
    private final HandlerLog log = new HandlerLog((System.Logger) Proxy.newProxyInstance(getClass().getClassLoader(),
        new Class<?>[] {System.Logger.class}, (proxy, method, values) -> lines.add(values[0] + " " + values[1])), nanos::get);

    private long admitted(Level level, int calls) {
        return IntStream.range(0, calls).filter(any -> log.of(level).admits()).count();
    }

    private String line(Level level, String what) {
        return level + " Handler Mails: " + what + " were left out";
    }

    @Test
    void hasTwoLimitsAndCountsWhatItLeftOutOnceTheSecondIsOver() {
        assertEquals(List.of(10L, 10L), List.of(admitted(Level.WARNING, 25), admitted(Level.ERROR, 12)));
        log.catchUp("Mails");
        assertEquals(List.of(), lines);

        nanos.set(1_000_000_000);
        log.catchUp("Mails");
        log.catchUp("Mails");

        assertEquals(List.of(line(Level.ERROR, "2 lines about dead letters"), line(Level.WARNING, "15 lines about failed calls")), lines);
    }

    @Test
    void aStopCountsAtOnce() {
        admitted(Level.WARNING, 10);
        admitted(Level.ERROR, 13);

        log.finish("Mails");

        assertEquals(List.of(line(Level.ERROR, "3 lines about dead letters")), lines);
    }
}
