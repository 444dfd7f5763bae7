package dev.lockstep.jms.broker;

import dev.lockstep.jms.message.Failures;
import dev.lockstep.jms.message.JmsDestination;
import dev.lockstep.step.Expiry;
import dev.lockstep.step.Json;
import dev.lockstep.step.KeyOperation;
import dev.lockstep.step.KeyResult;
import dev.lockstep.step.Step;
import jakarta.jms.ExceptionListener;
import jakarta.jms.InvalidClientIDException;
import jakarta.jms.JMSException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps a temporary destination, a subscription or a client id from expiring. It counts references, and deletes the resource when its
 * owner and all messages that need it have released it.
 */
@NullMarked
public final class KeepAlive {
    private final AtomicInteger holders = new AtomicInteger(1);
    private final AtomicBoolean hasEnded = new AtomicBoolean();
    private final Failures.Action end;

    KeepAlive(Failures.Action end) {
        this.end = end;
    }

    /** For a resource that never expires. */
    public static KeepAlive nothing() {
        return new KeepAlive(() -> { });
    }

    /** Creates a temporary group, or a temporary destination if the group is empty. */
    public static KeepAlive temporary(Provider provider, JmsDestination destination, String group, ExceptionListener failures)
            throws JMSException {
        provider.open(destination, group, Provider.LIFETIME_SECONDS);
        Runnable stop = provider.renew(() -> renew(provider, destination, group), failures);
        return new KeepAlive(() -> {
            stop.run();
            provider.forget(destination, group);
            provider.run(queues -> queues.close(destination.queue(), group));
        });
    }

    /** Must run before a pop. After a long pause of this process, the pop would otherwise silently recreate an expired resource. */
    static void renewOverdue(Provider provider, JmsDestination destination, String group) throws JMSException {
        for (String kept : List.of("", group)) {
            if (provider.isOverdue(destination, kept)) {
                renew(provider, destination, kept);
            }
        }
    }

    static void renew(Provider provider, JmsDestination destination, String group) throws JMSException {
        if (!group.isEmpty() && provider.isOverdue(destination, "")) {
            renew(provider, destination, "");
        }
        if (provider.open(destination, group, Provider.LIFETIME_SECONDS).created()) {
            throw new JMSException("messages of " + destination
                + " may be lost: the temporary destination or the subscription had expired");
        }
    }

    /** Takes a client id, which no other connection may have. */
    public static KeepAlive clientId(Provider provider, String id, ExceptionListener failures) throws JMSException {
        provider.tasks().awaitOverdue();
        return key(provider, "jms.clients", id, failures)
            .orElseThrow(() -> new InvalidClientIDException("another connection has the client id " + id));
    }

    /** Creates a key that ends with this program. Empty if it exists. */
    static Optional<KeepAlive> key(Provider provider, String namespace, String key, ExceptionListener failures) throws JMSException {
        Expiry soon = Expiry.after(Duration.ofSeconds(Provider.LEASE_SECONDS));
        Json value = Json.checked("true");
        KeyResult.Written created = provider.commit(new Step().key(KeyOperation.putIfAbsent(namespace, key, value, soon))).written(0);
        if (!created.applied()) {
            return Optional.empty();
        }
        AtomicLong version = new AtomicLong(created.version());
        Runnable stop = provider.renew(() -> version.set(provider.commit(new Step().put(namespace, key, value, soon)).written(0).version()),
            failures);
        return Optional.of(new KeepAlive(() -> {
            stop.run();
            // after an outage, the key may be another's
            provider.commit(new Step().key(KeyOperation.delete(namespace, key).expect(version.get())));
        }));
    }

    /** Adds a holder. */
    public KeepAlive hold() {
        holders.incrementAndGet();
        return this;
    }

    /** Each holder calls this once. */
    public void release() {
        if (holders.decrementAndGet() == 0 && !hasEnded.getAndSet(true)) {
            Provider.attempt(end);
        }
    }
}
