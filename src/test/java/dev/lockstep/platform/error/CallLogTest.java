package dev.lockstep.platform.error;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.JsonParseException;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CallLogTest {
    @Test
    void admitsTenLinesASecondAndCountsTheOthers() {
        List<Object> lines = new ArrayList<>();
        AtomicLong nanos = new AtomicLong();
        CallLog log = new CallLog((System.Logger) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {System.Logger.class},
            (proxy, method, values) -> lines.add(values[1])), nanos::get);
        UUID id = UUID.randomUUID();

        assertEquals(10, IntStream.range(0, 25).filter(any -> log.admits()).count());
        nanos.set(1_000_000_000);
        assertTrue(log.admits());
        log.write(System.Logger.Level.WARNING, "has\nfailed", id, null);
        log.write(System.Logger.Level.WARNING, "has\nfailed", id, null);

        String line = "has\\nfailed (message id " + id;
        assertEquals(List.of(line + "; 15 lines about other calls were left out)", line + ")"), lines);
    }

    @Test
    void keepsAFailureThatQuotesNoPayloadEvenIfItsCausesFormACircle() {
        Exception failure = new IllegalStateException("no payment");
        failure.initCause(new IOException("the bank is closed", failure));

        assertSame(failure, logged(failure));
    }

    @Test
    void keepsOnlyClassesAndStacksIfEvenASuppressedExceptionIsAMappers() {
        Exception failure = new IllegalStateException("secret");
        failure.initCause(new IOException("secret", failure));
        failure.addSuppressed(new JsonParseException(null, "secret"));
        StringWriter printed = new StringWriter();

        logged(failure).printStackTrace(new PrintWriter(printed));

        assertFalse(printed.toString().contains("secret"), printed::toString);
        List.of("IllegalStateException", "java.io.IOException", "JsonParseException", "CallLogTest.keepsOnly")
            .forEach(part -> assertTrue(printed.toString().contains(part), printed::toString));
    }

    private Throwable logged(Throwable failure) {
        List<Object> failures = new ArrayList<>();
        new CallLog((System.Logger) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {System.Logger.class},
            (proxy, method, values) -> failures.add(values[2])), System::nanoTime)
            .write(System.Logger.Level.WARNING, "has failed", UUID.randomUUID(), failure);
        return (Throwable) failures.get(0);
    }
}
