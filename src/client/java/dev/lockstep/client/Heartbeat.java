package dev.lockstep.client;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.client.internal.consumer.ConsumerCalls;
import dev.lockstep.client.internal.consumer.ConsumerContext;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Says in one call that a client's transactional consumers live. Their pops name a <em>holder</em>, and the server ends the leases of a
 * holder that is silent for ten seconds. It spares those that were renewed in the second half of that time. It can tell that only from a
 * lease's end, so each length of lease has its own holder.
 */
@NullMarked
final class Heartbeat {
    private static final long PAUSE_NANOS = ConsumerCalls.HEARTBEAT_PAUSE.toNanos();
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final int HEARD = 204;

    private final Map<Integer, String> holders = new HashMap<>();
    private final List<HttpConsumerCalls> consumers = new ArrayList<>();
    private @Nullable Thread sender;
    private boolean hasNewHolder;
    private volatile OptionalLong heardAt = OptionalLong.empty();

    synchronized String holderOf(Subscription subscription) {
        return holders.computeIfAbsent(subscription.leaseSeconds(), _ -> HexFormat.of().toHexDigits(new SecureRandom().nextInt(), 6));
    }

    synchronized void add(HttpConsumerCalls consumer) {
        if (sender == null) {
            Calls calls = consumer.calls.aside().waitingAtMost(TIMEOUT);
            sender = Thread.ofPlatform().name("lockstep-heartbeat").daemon().start(() -> keepSending(calls));
        } else if (consumers.stream().noneMatch(other -> other.subscription.leaseSeconds() == consumer.subscription.leaseSeconds())) {
            hasNewHolder = true;
            notifyAll();
        }
        consumers.add(consumer);
    }

    synchronized void remove(HttpConsumerCalls consumer) {
        consumers.remove(consumer);
        if (consumers.isEmpty() && sender != null) {
            sender.interrupt();
            sender = null;
        }
    }

    /** Whether a server has heard heartbeats, but none lately. Only renewals then show that the consumers live. */
    boolean isUnheard() {
        return heardAt.stream().anyMatch(at -> System.nanoTime() - at > 2 * PAUSE_NANOS);
    }

    private void keepSending(Calls calls) {
        while (isSender()) {
            try {
                try {
                    send(calls, nextBeat());
                } finally {
                    pause();
                }
            } catch (Throwable ignored) {
                // the heap is full, or the last consumer is closed
            }
        }
    }

    private synchronized void pause() throws InterruptedException {
        // a token supplier may have left the flag, and no pause would last
        Thread.interrupted();
        long end = System.nanoTime() + PAUSE_NANOS;
        while (isSender() && !hasNewHolder && end - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
        }
    }

    private synchronized boolean isSender() {
        return Thread.currentThread().equals(sender);
    }

    private synchronized ObjectNode nextBeat() {
        hasNewHolder = false;
        ObjectNode beat = JsonNodeFactory.instance.objectNode().put("queue", consumers.getFirst().subscription.queue());
        ObjectNode lengths = beat.putObject("holders");
        consumers.forEach(one -> lengths.put(holderOf(one.subscription), one.subscription.leaseSeconds()));
        return beat;
    }

    private void send(Calls calls, ObjectNode beat) throws InterruptedException {
        long start = System.nanoTime();
        try {
            HttpResponse<String> response = calls.post("/api/v1/lease/heartbeat", beat.toString(), Map.of());
            if (response.statusCode() != HEARD) {
                throw new IOException("the response was " + response.statusCode() + " " + response.body());
            }
            heardAt = OptionalLong.of(start);
        } catch (IOException | RuntimeException e) {
            ConsumerContext.LOG.log(System.Logger.Level.DEBUG, "A heartbeat failed; after a crash, messages may wait for their lease", e);
        }
    }
}
