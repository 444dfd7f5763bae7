package dev.lockstep.worker;

import dev.lockstep.internal.CallState;
import dev.lockstep.worker.spi.Message;
import dev.lockstep.worker.spi.WorkerEvent.Kind;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/** What one handler does on this node, and has done since it was deployed. */
public final class HandlerActivity {
    /** Running messages that a report names, the longest running first. */
    private static final int MAX_MESSAGES = 10;
    /** A call that runs this long gets a warning. */
    static final Duration LONG_CALL = Duration.ofMinutes(5);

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

    /** Keeps no message, whose payload may be large. */
    private record Failure(Seen call, long since) {
        Seen seen(long now) {
            return new Seen(Duration.ofNanos(now - since).toMillis(), call.partitionId(), call.partition(), call.transactionId(),
                call.attempt(), call.error());
        }
    }

    private final Map<CallState, Running> running = new ConcurrentHashMap<>();
    private final Set<CallState> reported = ConcurrentHashMap.newKeySet();
    private final LongAdder handled = new LongAdder();
    private final LongAdder failed = new LongAdder();
    /** Log settings refer to this category. */
    private final HandlerLog log = new HandlerLog(System.getLogger("dev.lockstep.worker.HandlerCall"), System::nanoTime);
    private volatile Failure lastFailure;

    HandlerLog log() {
        return log;
    }

    /** Runs the handler's call of a message, or of a list that begins with it. */
    <T> T during(Message message, int attempt, CallState state, Supplier<T> call) {
        running.put(state, new Running(message, attempt, System.nanoTime()));
        try {
            return call.get();
        } finally {
            running.remove(state);
        }
    }

    /** Passes on a warning and the thread's stack for each call that has run for {@link #LONG_CALL}, once for each. */
    void warnOfLongCalls(long nanoTime, BiConsumer<String, Throwable> warning) {
        reported.retainAll(running.keySet());
        running.forEach((state, call) -> {
            if (nanoTime - call.since() >= LONG_CALL.toNanos() && reported.add(state)) {
                Message message = call.message();
                warning.accept("queue %s, partition %s, message %s, attempt %d: the call has not returned for %d minutes".formatted(
                    message.queue(), message.partition(), message.transactionId(), call.attempt(), LONG_CALL.toMinutes()),
                    state.withStack(new Throwable("the stack of its thread")));
            }
        });
    }

    /** @param detail why the message was not completed */
    void count(Kind kind, Message message, int attempt, String detail) {
        if (kind == Kind.SUCCEEDED) {
            handled.increment();
        } else if (kind == Kind.RETRIED || kind == Kind.DEAD_LETTERED) {
            failed.increment();
            long now = System.nanoTime();
            lastFailure = new Failure(new Running(message, attempt, now).seen(now, detail), now);
        }
    }

    Report report(HandlerPlan plan, boolean started, String advice) {
        long now = System.nanoTime();
        Failure failure = lastFailure;
        List<Running> calls = running.values().stream().sorted(Comparator.comparingLong(call -> call.since() - now)).toList();
        return new Report(plan.queue(), plan.group(), plan.name(), plan.mode().name().toLowerCase(Locale.ROOT), plan.concurrency(),
            started, calls.size(), calls.stream().limit(MAX_MESSAGES).map(call -> call.seen(now, null)).toList(), handled.sum(), failed.sum(),
            failure == null ? null : failure.seen(now), advice);
    }
}
