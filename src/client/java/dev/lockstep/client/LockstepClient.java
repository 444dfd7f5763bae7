package dev.lockstep.client;

import dev.lockstep.step.KeyOperation;
import dev.lockstep.step.Lockstep;
import dev.lockstep.step.Step;
import dev.lockstep.step.StepFailedException;
import dev.lockstep.step.StepRefusedException;
import dev.lockstep.step.StepResult;
import java.net.URI;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Supplier;

/**
 * A Lockstep server that is called over HTTP. Threads may share a client, and one for each server is enough.
 *
 * <pre>{@code
 * LockstepClient lockstep = new LockstepClient(URI.create("http://localhost:6632"));
 * lockstep.apply(new Step().push("orders", order));
 * Consumer consumer = lockstep.consume(Subscription.to("orders", "billing"), (message, delivery) -> new Step()
 *     .push(Push.to("receipts", receipt(message)).transactionId("receipt-" + message.transactionId())));
 * }</pre>
 */
public final class LockstepClient implements Lockstep {
    private final Calls calls;

    /** A client for a server that needs no token. */
    public LockstepClient(URI server) {
        this(server, () -> null);
    }

    /**
     * A client that sends a token with each call.
     *
     * @param server the address, with the context root if it has one, such as {@code https://shop.example/lockstep}
     * @param token asked before each call, so it may return a new token at any time; null for none
     */
    public LockstepClient(URI server, Supplier<String> token) {
        this(new Calls(Objects.requireNonNull(server), Objects.requireNonNull(token), Duration.ofSeconds(30)));
    }

    private LockstepClient(Calls calls) {
        this.calls = calls;
    }

    /**
     * A new client for the same server that repeats a failed call for so long, instead of 30 seconds.
     *
     * @param patience zero for no repetition
     * @throws IllegalArgumentException if it is negative
     */
    public LockstepClient patience(Duration patience) {
        if (patience.isNegative()) {
            throw new IllegalArgumentException("the patience is zero or more, not " + patience);
        }
        return new LockstepClient(calls.with(patience));
    }

    /**
     * Applies a step in a transaction of its own: all of it or nothing, and once. If the connection or the server fails, the call is
     * repeated for up to 30 seconds. If the step was applied before, the repetition returns its result.
     *
     * @throws StepRefusedException if the step is invalid or conflicts with what is stored
     * @throws StepFailedException if there was no response in this time. If {@link StepFailedException#isOutcomeUnknown()} is true, the
     *     step may have been applied: repeat it with {@link StepFailedException#idempotencyKey()}.
     * @throws IllegalArgumentException if the step names a tenant or a producer: over HTTP the token decides both
     */
    @Override
    public StepResult apply(Step step) {
        // a step that only reads needs no key, and what it reads may be large
        boolean writes = !step.operations().isEmpty() || !step.timers().isEmpty() || !step.positions().isEmpty()
            || step.keys().stream().anyMatch(KeyOperation.Write.class::isInstance);
        return StepJson.result(step, new Submission(calls, step, null, writes ? calls.newKey() : null).commit());
    }

    /**
     * The same, with a key of the caller's own. As long as the server keeps the response (an hour by default), the same step with the same
     * key is not applied again, even after this program was restarted.
     *
     * @param key 1 to 255 visible ASCII characters, without spaces
     * @throws StepRefusedException also if another step had this key
     */
    public StepResult apply(Step step, String key) {
        return StepJson.result(step, new Submission(calls, step, null, Objects.requireNonNull(key)).commit());
    }

    /**
     * Starts to handle the messages of a queue, until the consumer is closed.
     *
     * @param handler called by as many threads as the subscription says
     */
    public Consumer consume(Subscription subscription, StepHandler handler) {
        return new Consumer(calls, subscription, Objects.requireNonNull(handler));
    }
}
