package dev.lockstep.spring;

import dev.lockstep.client.RemoteLockstep;
import dev.lockstep.spring.internal.observation.Observations;
import dev.lockstep.spring.internal.observation.Telemetry;
import dev.lockstep.spring.internal.transaction.PushContext;
import dev.lockstep.spring.internal.transaction.SqlPushes;
import dev.lockstep.step.Json;
import dev.lockstep.step.Push;
import dev.lockstep.step.Timer;
import io.micrometer.observation.ObservationRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.core.env.Environment;
import org.springframework.transaction.IllegalTransactionStateException;

/**
 * Pushes messages in the current JDBC or JPA transaction. The messages are sent only if the transaction commits. The template writes to the
 * database, and works while no server runs.
 *
 * <p>In a {@code @TransactionalEventListener} or an {@code afterCommit} callback that runs after its transaction, each call commits at
 * once, with the SQL before it. In a {@code @Transactional} method that they call, the pushes commit when the method ends.
 *
 * <p>Listeners use the template's data source too. If the application has several data sources, define this bean with the one for
 * Lockstep's database.
 */
@NullMarked
public class LockstepTemplate {
    private final @Nullable SqlPushes sql;
    private final PayloadConverter payloads;
    private @Nullable RecordedPushes recorded;
    private Supplier<ObservationRegistry> observations = () -> ObservationRegistry.NOOP;

    /** Creates a template on a data source that connects to Lockstep's database. */
    public LockstepTemplate(RemoteLockstep client, DataSource database, PayloadConverter payloads) {
        this.sql = new SqlPushes(client, database);
        this.payloads = payloads;
    }

    /** One that can only record. */
    LockstepTemplate(PayloadConverter payloads) {
        this.sql = null;
        this.payloads = payloads;
    }

    /** Also reaches a template that the application defines. */
    @Autowired
    void join(ObjectProvider<RecordedPushes> recording, ObjectProvider<Telemetry> telemetry, BeanFactory beans,
              Environment environment) {
        recorded = recording.getIfAvailable();
        observations = telemetry.getIfAvailable(() -> new Telemetry(beans))::registry;
        if (sql != null) {
            sql.sendHints(LockstepAutoConfiguration.namesUrl(environment));
        }
    }

    /**
     * Pushes a message to a queue that exists.
     *
     * @param payload what the {@link PayloadConverter} can write, or a {@link Json}
     * @throws IllegalTransactionStateException if no transaction is open on Lockstep's data source
     * @throws org.springframework.dao.DataAccessException if the database rejects the push. Then the transaction cannot commit: if you
     *     catch this, the commit throws an {@link org.springframework.transaction.UnexpectedRollbackException}
     * @throws QueueFullDataAccessException if the queue or the storage is full
     */
    public void push(String queue, Object payload) {
        push(queue, payload, UnaryOperator.identity());
    }

    /** Pushes a message with options, such as {@code push -> push.partition(customer).delay(Duration.ofMinutes(5))}. */
    public void push(String queue, Object payload, UnaryOperator<Push> options) {
        requireTransaction(queue);
        Push message = options.apply(Push.to(queue, json(payload)));
        if (recorded != null) {
            recorded.add(message);
            return;
        }
        Observations.send(observations.get(), queue, message.partition(), traceparent -> {
            sql().push(message, traceparent);
            return true;
        });
    }

    /**
     * Pushes a message for each payload, in the order of the list, with many messages in each statement. An empty list does nothing.
     *
     * <p>All messages are stored, or none. If a payload cannot be serialized, nothing is written and the transaction can go on. If a
     * message is rejected, the transaction cannot commit. The exceptions are those of {@link #push}, which this method does not call.
     */
    public void pushAll(String queue, List<?> payloads) {
        pushAll(queue, payloads, (push, payload) -> push);
    }

    /**
     * Pushes a list with options for each message, such as {@code (push, order) -> push.partition(order.customer())}. If that function
     * throws, nothing is written and the transaction can go on.
     */
    public <T> void pushAll(String queue, List<T> payloads, BiFunction<Push, ? super T, Push> options) {
        if (payloads.isEmpty()) {
            return;
        }
        requireTransaction(queue);
        List<Push> messages = new ArrayList<>(payloads.size());
        for (T payload : payloads) {
            messages.add(Objects.requireNonNull(options.apply(Push.to(queue, json(payload)), payload), "the options returned null"));
        }
        if (recorded != null) {
            recorded.addAll(messages);
            return;
        }
        Observations.sendAll(observations.get(), queue, messages.size(), traceparent -> sql().pushAll(queue, messages, traceparent));
    }

    /**
     * Sets or cancels a timer in the current transaction, with the exceptions of {@link #push}. Pass its payload through {@link #json}, so
     * that the application's converter serializes it.
     *
     * @return false if there was no timer to cancel
     */
    public boolean timer(Timer timer) {
        requireTransaction(timer.queue());
        if (recorded != null) {
            return recorded.add(timer);
        }
        return timer instanceof Timer.Schedule set
            ? Observations.send(observations.get(), set.queue(), set.partition(), traceparent -> sql().timer(set, traceparent))
            : sql().timer(timer, null);
    }

    /** The payload as the application's {@link PayloadConverter} writes it. */
    public Json json(Object payload) {
        try {
            return payload instanceof Json json ? json : new Json(payloads.write(payload));
        } catch (Exception e) {
            throw new IllegalArgumentException("the payload cannot be written as JSON: " + e.getMessage(), e);
        }
    }

    private void requireTransaction(String queue) {
        if (recorded != null ? recorded.lacksTransaction() : sql().context() instanceof PushContext.None) {
            throw new IllegalTransactionStateException("a push or a timer for " + queue + " needs an open transaction on Lockstep's data"
                + " source. Call it in a @Transactional method, through its bean, and with REQUIRES_NEW in a transactional event"
                + " listener or after a commit; or use LockstepClient.apply, which goes over HTTP");
        }
    }

    SqlPushes sql() {
        return Objects.requireNonNull(sql);
    }
}
