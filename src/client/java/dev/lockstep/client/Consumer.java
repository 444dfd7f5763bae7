package dev.lockstep.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.step.Step;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Takes the messages of a queue and gives them to a handler. The ack of a message is one transaction with the step that a
 * {@link StepHandler} returns, or with the SQL of a {@link TransactionalHandler}.
 *
 * <p>Failures are logged under the name of this class: those of handlers and of the server as warnings.
 */
public final class Consumer implements RemoteLockstep.Consuming {
    private static final System.Logger LOG = System.getLogger(Consumer.class.getName());
    private static final Duration WAIT = Duration.ofSeconds(30);
    private static final int OK = 200;
    private static final int NOTHING = 204;

    /** Settles a message, and returns the server's response; missing if there is none. */
    interface Handler {
        JsonNode handle(Settlement settlement, Lease lease, String receipt);
    }

    private final Calls calls;
    private final Subscription subscription;
    private final Handler handler;
    private final ExecutorService threads;
    private final ScheduledExecutorService renewals;
    private final Set<CompletableFuture<?>> waiting = ConcurrentHashMap.newKeySet();
    private final CountDownLatch closing = new CountDownLatch(1);
    private volatile Exception failure;

    Consumer(Calls calls, Subscription subscription, Handler handler) {
        this.calls = calls;
        this.subscription = subscription;
        this.handler = handler;
        this.threads = Executors.newFixedThreadPool(subscription.concurrency(), named("lockstep-" + subscription.queue() + "-"));
        this.renewals = Executors.newSingleThreadScheduledExecutor(named("lockstep-leases-of-" + subscription.queue() + "-"));
        for (int i = 0; i < subscription.concurrency(); i++) {
            threads.execute(this::work);
        }
    }

    private static ThreadFactory named(String prefix) {
        AtomicInteger number = new AtomicInteger();
        return work -> new Thread(work, prefix + number.incrementAndGet());
    }

    /** Takes no more messages, and waits until the handlers have ended. What they did is committed. Must not be called by a handler. */
    @Override
    public void close() {
        closing.countDown();
        waiting.forEach(pop -> pop.cancel(true));
        threads.shutdown();
        boolean interrupted = false;
        while (!threads.isTerminated()) {
            try {
                threads.awaitTermination(1, TimeUnit.DAYS);
            } catch (InterruptedException e) {
                interrupted = true;
                threads.shutdownNow();
            }
        }
        renewals.shutdownNow();
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public Optional<Exception> failure() {
        return Optional.ofNullable(failure);
    }

    boolean isClosing() {
        return closing.getCount() == 0;
    }

    private void work() {
        JsonNode next = null;
        int failures = 0;
        while (!isClosing() || next != null) {
            try {
                boolean pops = next == null;
                // after a failed pop the next one does not wait, so that the failure is soon known to be over
                next = pops ? pop(failure instanceof IOException ? Duration.ZERO : WAIT) : handle(next);
                if (!pops || next == null || failure instanceof IOException) {
                    failures = 0;
                    failure = null;
                }
            } catch (RuntimeException | IOException e) {
                // a message that is not settled is delivered again when its lease ends
                next = null;
                failure = e;
                failures++;
                LOG.log(failures == 1 ? System.Logger.Level.WARNING : System.Logger.Level.DEBUG, "Queue " + subscription.queue() + ": " + e, e);
                awaitClosing(Math.min(5000, 100L << Math.min(failures, 6)));
            }
        }
    }

    void awaitClosing(long millis) {
        try {
            closing.await(millis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            // only close() interrupts, and it has set closing before
        }
    }

    /** Waits for a message. Returns null if there is none. */
    private JsonNode pop(Duration wait) throws IOException {
        CompletableFuture<HttpResponse<String>> pop = calls.get(subscription.popPath(1, wait), wait);
        waiting.add(pop);
        try {
            if (isClosing()) {
                pop.cancel(true);
            }
            HttpResponse<String> response = pop.join();
            JsonNode body = ResponseJson.read(response.body());
            if (response.statusCode() != NOTHING && !(response.statusCode() == OK && body.has("messages"))) {
                throw new IOException("a pop was answered " + response.statusCode() + " " + response.body());
            }
            return first(body);
        } catch (CancellationException closed) {
            return null;
        } catch (CompletionException e) {
            if (isClosing()) {
                return null;
            }
            throw new IOException("a pop failed: " + e.getCause(), e.getCause());
        } finally {
            waiting.remove(pop);
        }
    }

    private static JsonNode first(JsonNode pop) {
        JsonNode message = pop.at("/messages/0");
        return message.isMissingNode() ? null : message;
    }

    /** How long a message waits that has failed at this attempt; null if its queue decides. */
    Duration delayAfter(int attempt) {
        return subscription.delayAfter(attempt);
    }

    /** Handles a message, and returns the next one if the call that settled it has brought one; otherwise null. */
    private JsonNode handle(JsonNode popped) {
        ReceivedMessage received = StepJson.received(popped);
        Settlement.Host host = new Settlement.Host(this::submission, this::isClosing, this::awaitClosing, this::delayAfter,
            subscription.observer());
        try (Lease lease = new Lease(calls, received.ack().leaseId(), subscription.leaseSeconds(), renewals)) {
            return first(handler.handle(new Settlement(host, received), lease, popped.path("receipt").textValue()).path("pop"));
        }
    }

    /** The step, with the pop of the next message if that is wanted and this consumer is not closing. */
    Submission submission(Step step, boolean takesNext) {
        return new Submission(calls, step, takesNext && !isClosing() ? next() : null, calls.newKey());
    }

    private ObjectNode next() {
        return JsonNodeFactory.instance.objectNode().put("queue", subscription.queue()).put("consumerGroup", subscription.group()).put("batch", 1)
            .put("leaseSeconds", subscription.leaseSeconds()).put("subscriptionMode", subscription.mode())
            .put("where", subscription.where().isBlank() ? null : subscription.where());
    }
}
