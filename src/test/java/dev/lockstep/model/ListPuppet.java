package dev.lockstep.model;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.platform.wake.AfterCommit;
import dev.lockstep.testing.Json;
import dev.lockstep.worker.spi.HandlerContext;
import dev.lockstep.worker.spi.HandlerRegistration;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.ListAdapter;
import dev.lockstep.worker.spi.ListHandler;
import dev.lockstep.worker.spi.Message;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import org.awaitility.Awaitility;

/** A list handler. It takes its results from a script, and waits after each transaction until that has been judged. */
final class ListPuppet implements ListHandler<Message> {
    private final BlockingQueue<Object> ended = new LinkedBlockingQueue<>();
    private final Semaphore mayGoOn = new Semaphore(0);
    /** A delivery keeps its result if it is repeated alone. */
    private final Map<Object, HandlerResult> results = new HashMap<>();
    private final List<Object> calls = new ArrayList<>();
    private final UnaryOperator<String> parameter;
    private final Iterator<JsonNode> script;
    private final AfterCommit afterCommit;
    private final HandlerRegistration registration;
    private boolean isCommitted;

    ListPuppet(UnaryOperator<String> parameter, AfterCommit afterCommit, TransactionSynchronizationRegistry transaction) {
        this.parameter = parameter;
        this.afterCommit = afterCommit;
        script = Json.read(parameter.apply("script")).iterator();
        registration = HandlerRegistration.start(ListPuppet.class, InsideServer.options(parameter, "messagesPerTransaction", 3),
            new ListAdapter(this), call -> {
                call.run();
                if (transaction.getTransactionKey() == null && !calls.isEmpty()) {
                    ended.add(Map.of("calls", List.copyOf(calls), "committed", isCommitted));
                    calls.clear();
                    isCommitted = false;
                    mayGoOn.acquireUninterruptibly();
                }
            });
    }

    @Override
    public HandlerResult onMessages(List<Message> messages, HandlerContext context) {
        afterCommit.run(() -> isCommitted = true);
        HandlerResult result = HandlerResult.completed();
        for (Message message : messages) {
            Object call = InsideServer.work(parameter, message, context);
            calls.add(call);
            HandlerResult own =
                results.computeIfAbsent(call, any -> script.hasNext() ? resultOf(script.next()) : HandlerResult.completed());
            result = result.equals(HandlerResult.completed()) ? own : result;
        }
        return result;
    }

    private static HandlerResult resultOf(JsonNode line) {
        return InsideServer.result(line.get(0).asText(), line.get(1).asText(), line.get(2).asText());
    }

    ListPuppet goOn() {
        mayGoOn.release();
        return this;
    }

    /** Empty if none ends. */
    Object nextTransaction() throws InterruptedException {
        return Objects.requireNonNullElse(ended.poll(InsideServer.PATIENCE_SECONDS, TimeUnit.SECONDS), Map.of());
    }

    /** Returns the transactions that nobody has asked for. */
    List<Object> stop() throws InterruptedException {
        Thread closing = Thread.currentThread();
        AtomicBoolean isClosed = new AtomicBoolean();
        Thread releasing = new Thread(() -> {
            Awaitility.await().dontCatchUncaughtExceptions().pollInSameThread().pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(1))
                .until(() -> closing.getState() == Thread.State.TIMED_WAITING || isClosed.get());
            mayGoOn.release(Integer.MAX_VALUE / 2);
        });
        releasing.start();
        registration.close();
        isClosed.set(true);
        releasing.join();
        return new ArrayList<>(ended);
    }
}
