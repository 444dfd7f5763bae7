package dev.lockstep.worker;

import dev.lockstep.worker.spi.Message;
import dev.lockstep.worker.spi.WorkerEvent.Kind;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;

/** What one handler does on this node, and has done since it was deployed. */
public final class HandlerActivity {
    /** Running messages that a report names, the longest running first. */
    private static final int MAX_MESSAGES = 10;

    /** A message at the handler, or one that has failed there. @param millisAgo when the handler was called, or when it failed */
    public record Seen(long millisAgo, String partitionId, String partition, String transactionId, int attempt, String error) {
    }

    /** What other nodes learn of the handler. */
    public record Report(String queue, String consumerGroup, String handler, String mode, int concurrency, boolean started, int running,
                         List<Seen> messages, long handled, long failed, Seen lastFailure, String advice) {
        /** Whether nothing but time has passed since the other report. */
        public boolean isLike(Report other) {
            return handler.equals(other.handler) && concurrency == other.concurrency && started == other.started && running == 0
                && other.running == 0 && handled == other.handled && failed == other.failed;
        }
    }

    private record Running(Message message, int attempt, long since) {
        Seen seen(long now, String error) {
            return new Seen(Duration.ofNanos(now - since).toMillis(), Long.toString(message.partitionId()), message.partition(),
                message.transactionId(), attempt, error);
        }
    }

    private record Failure(Running call, String error) {
    }

    private final Map<Thread, Running> running = new ConcurrentHashMap<>();
    private final LongAdder handled = new LongAdder();
    private final LongAdder failed = new LongAdder();
    private volatile Failure lastFailure;

    /** Runs the handler's call of a message. */
    <T> T during(Message message, int attempt, Supplier<T> call) {
        Running entry = new Running(message, attempt, System.nanoTime());
        running.put(Thread.currentThread(), entry);
        try {
            return call.get();
        } finally {
            running.remove(Thread.currentThread());
        }
    }

    /** @param detail why the message was not completed */
    void count(Kind kind, Message message, int attempt, String detail) {
        if (kind == Kind.SUCCEEDED) {
            handled.increment();
        } else if (kind == Kind.RETRIED || kind == Kind.DEAD_LETTERED) {
            failed.increment();
            lastFailure = new Failure(new Running(message, attempt, System.nanoTime()), detail);
        }
    }

    Report report(HandlerPlan plan, boolean started, String advice) {
        long now = System.nanoTime();
        Failure failure = lastFailure;
        List<Running> calls = running.values().stream().sorted(Comparator.comparingLong(call -> call.since() - now)).toList();
        return new Report(plan.queue(), plan.group(), plan.name(), plan.mode().name().toLowerCase(Locale.ROOT), plan.concurrency(),
            started, calls.size(), calls.stream().limit(MAX_MESSAGES).map(call -> call.seen(now, null)).toList(), handled.sum(), failed.sum(),
            failure == null ? null : failure.call().seen(now, failure.error()), advice);
    }
}
