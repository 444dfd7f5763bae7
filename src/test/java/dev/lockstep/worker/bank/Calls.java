package dev.lockstep.worker.bank;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Remembers the calls of handlers, and how their transactions ended for observers. */
@ApplicationScoped
public class Calls {
    /** The event that a handler fires in its transaction. */
    public record Made(String id, int attempt, String ending) {
    }

    private final Map<String, Integer> counts = new ConcurrentHashMap<>();
    private final Map<String, List<String>> observed = new ConcurrentHashMap<>();
    private final Map<String, CountDownLatch> gates = new ConcurrentHashMap<>();

    /** How this call of a handler is to end. */
    public String nextEnding(String handler, Debit debit) {
        int call = counts.merge(handler + debit.id(), 1, Integer::sum);
        return debit.endings().get(Math.min(call, debit.endings().size()) - 1);
    }

    /** The outcome, the attempt and the ending of each call. */
    public List<String> observed(String id) {
        return observed.computeIfAbsent(id, any -> new CopyOnWriteArrayList<>());
    }

    /** Makes the worker stand still after its next rollback, until {@link #open}. */
    public void close(String id) {
        gates.put(id, new CountDownLatch(1));
    }

    /** Lets the worker go on. */
    public void open(String id) {
        gates.remove(id).countDown();
    }

    void succeeded(@Observes(during = TransactionPhase.AFTER_SUCCESS) Made call) {
        observed(call.id()).add("success " + call.attempt() + " " + call.ending());
    }

    void failed(@Observes(during = TransactionPhase.AFTER_FAILURE) Made call) throws InterruptedException {
        CountDownLatch gate = gates.get(call.id());
        observed(call.id()).add("failure " + call.attempt() + " " + call.ending());
        if (gate != null) {
            gate.await(1, TimeUnit.MINUTES);
        }
    }
}
