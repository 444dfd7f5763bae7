package dev.lockstep.client;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/** The lease of a message that a {@link Consumer} handles. It is renewed until it is closed. */
@NullMarked
final class Lease implements AutoCloseable {
    private final RepeatableCalls calls;
    private final String id;
    private final int seconds;
    private final ScheduledFuture<?> renewal;
    private volatile boolean isPaused;

    Lease(Calls calls, String id, int seconds, ScheduledExecutorService renewals) {
        this.calls = new RepeatableCalls(calls);
        this.id = id;
        this.seconds = seconds;
        long third = TimeUnit.SECONDS.toMillis(seconds) / 3;
        this.renewal = renewals.scheduleWithFixedDelay(this::renew, third, third, TimeUnit.MILLISECONDS);
    }

    /** Returns whether the server still knows the lease. */
    boolean extend() {
        String body = JsonNodeFactory.instance.objectNode().put("seconds", seconds).toString();
        return calls.once("POST", "/api/v1/lease/" + Calls.encoded(id) + "/extend", body, Duration.ZERO).path("success").asBoolean();
    }

    private synchronized void renew() {
        try {
            if (!isPaused) {
                extend();
            }
        } catch (RuntimeException e) {
            // an exception would end the renewals
            Settlement.LOG.log(System.Logger.Level.DEBUG, "a lease was not renewed; the next renewal may be in time", e);
        }
    }

    /**
     * For the time in which a transaction has locked the message. That lock keeps it, and the server cannot renew under it.
     * Returns when no renewal is under way, because above READ COMMITTED one would fail the ack.
     */
    synchronized void pause() {
        isPaused = true;
    }

    void resume() {
        isPaused = false;
    }

    @Override
    public void close() {
        renewal.cancel(false);
    }
}
