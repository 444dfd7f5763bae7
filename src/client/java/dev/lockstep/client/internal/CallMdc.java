package dev.lockstep.client.internal;

import dev.lockstep.worker.spi.Mdc;
import dev.lockstep.worker.spi.Message;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps the logging context of a handler's call. The call's failure is logged after observers and interceptors have cleared that context,
 * or on another thread.
 */
@NullMarked
public final class CallMdc {
    private static final Mdc MDC = Mdc.seenBy(CallMdc.class);
    private static final ScopedValue<CallMdc> CURRENT = ScopedValue.newInstance();

    private final Message message;
    private final String group;
    private volatile Map<String, String> entries = Map.of();
    /** Counts the calls of {@link #record}, so that the innermost one wins. Only the call's thread uses it. */
    private int recordings;

    public CallMdc(Message message, String group) {
        this.message = message;
        this.group = group;
    }

    /** Calls the handler, and copies its logging context twice: at the start, in case of a timeout, and at the end. */
    public <T> T around(Callable<T> handler) throws Exception {
        return ScopedValue.where(CURRENT, this).call(() -> record(handler));
    }

    /** For a framework's handler that sets a context around the application's method. That method's context is kept instead. */
    public static <T> T aroundMethod(Callable<T> method) throws Exception {
        return CURRENT.isBound() ? CURRENT.get().record(method) : method.call();
    }

    private <T> T record(Callable<T> code) throws Exception {
        int thisRecording = ++recordings;
        entries = MDC.copy();
        try {
            return code.call();
        } finally {
            if (thisRecording == recordings) {
                entries = MDC.copy();
            }
        }
    }

    /** Runs code with the entries that name the message, and with those of its call, if there was one. */
    public void run(Runnable code) {
        Map<String, String> all = new HashMap<>(Mdc.entriesOf(message, group));
        all.putAll(entries);
        MDC.run(all, code);
    }
}
