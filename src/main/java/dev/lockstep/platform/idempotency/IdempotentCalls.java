package dev.lockstep.platform.idempotency;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.lockstep.platform.configuration.Setting;
import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.platform.database.DatabaseException;
import dev.lockstep.platform.database.NewTransactionService;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.security.CurrentCaller;
import dev.lockstep.platform.security.CurrentRequest;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Commits calls, and those with an {@code Idempotency-Key} once: their response is kept in the same transaction, and a repetition gets it
 * again. Keeping it takes one more round trip to the database, unless the service sends it with its own writes.
 */
@ApplicationScoped
public class IdempotentCalls {
    private static final ObjectMapper JSON = new ObjectMapper();

    @Inject
    private KeptResponseRepository responses;
    @Inject
    private Transactions transactions;
    @Inject
    private NewTransactionService newTransaction;
    @Inject
    private Settings settings;
    @Inject
    private CurrentCaller caller;

    /**
     * The key of the current request; null if it has none.
     *
     * @param body of the request; may be null
     * @param status of the response if the call is committed
     * @throws Refusal bad_request if the key is invalid
     */
    public IdempotencyKey key(byte[] body, int status) {
        return IdempotencyKey.of(CurrentRequest.http(), caller.get(), body, status);
    }

    /**
     * The key that a POST of this body to another address would have, for a request that does the work of that POST.
     *
     * @throws Refusal bad_request if the key is invalid
     */
    public IdempotencyKey keyOfPost(String sent, String uri, byte[] body) {
        return IdempotencyKey.ofPost(sent, caller.get(), uri, body);
    }

    /**
     * Calls a service in a transaction of its own, and repeats it after a deadlock. Must not be called inside a transaction.
     *
     * @param key null if the call has none
     * @param service returns the body of the response
     * @throws RepeatedCallException if a call with this key was committed before
     */
    public <R> R commit(IdempotencyKey key, Supplier<R> service) {
        return commit(key, service, (pipeline, body) -> keep(pipeline, Map.of(key, json(body))));
    }

    /** The same, for a call that did not fit into a batch. */
    public <R> R commit(KeyedCall<R> call, Supplier<R> service) {
        return commit(call.key(), service, (pipeline, result) -> keepUnlessKept(pipeline, List.of(call), List.of(Optional.of(result))));
    }

    private <R> R commit(IdempotencyKey key, Supplier<R> service, BiConsumer<Pipeline, R> keep) {
        return key == null ? transactions.retry(service) : once(key, () -> {
            responses.claim(List.of(key), true);
            R result = service.get();
            responses.run(pipeline -> keep.accept(pipeline, result));
            return result;
        });
    }

    /** Runs the code in a transaction, unless the key has a response. */
    private <R> R once(IdempotencyKey key, Supplier<R> code) {
        while (true) {
            try {
                return transactions.call(code);
            } catch (DatabaseException e) {
                if (!KeptResponseRepository.isNotFree(e)) {
                    throw e;
                }
            }
            Optional<KeptResponse> kept = transactions.call(() -> responses.find(key));
            if (kept.isPresent()) {
                throw RepeatedCallException.of(key, kept.get());
            }
        }
    }

    /**
     * Commits a batch of calls of one tenant. If one of the keys is in use or has a response, the whole batch fails, and each call must be
     * committed alone.
     */
    public <C extends KeyedCall<R>, R> List<Optional<R>> commitTogether(List<C> calls, Function<List<C>, List<Optional<R>>> service) {
        List<IdempotencyKey> keys = calls.stream().map(KeyedCall::key).filter(Objects::nonNull).toList();
        return keys.isEmpty() ? service.apply(calls) : newTransaction.call(() -> {
            responses.claim(keys, false);
            List<Optional<R>> results = service.apply(calls);
            responses.run(pipeline -> keepUnlessKept(pipeline, calls, results));
            return results;
        });
    }

    private <R> void keepUnlessKept(Pipeline pipeline, List<? extends KeyedCall<R>> calls, List<Optional<R>> results) {
        if (!calls.get(0).isKeptByService()) {
            keep(pipeline, calls, results);
        }
    }

    /** Adds the statement that keeps the responses to those of the calls that have a key and a result. */
    public <R> void keep(Pipeline pipeline, List<? extends KeyedCall<R>> calls, List<Optional<R>> results) {
        Map<IdempotencyKey, String> kept = new HashMap<>();
        for (int i = 0; i < calls.size(); i++) {
            KeyedCall<R> call = calls.get(i);
            Optional<Object> response = call.key() == null ? Optional.empty() : results.get(i).map(call::response);
            response.ifPresent(body -> kept.put(call.key(), json(body)));
        }
        if (!kept.isEmpty()) {
            keep(pipeline, kept);
        }
    }

    private void keep(Pipeline pipeline, Map<IdempotencyKey, String> kept) {
        responses.keep(pipeline, kept, settings.number(Setting.IDEMPOTENCY_RETENTION_S));
    }

    /**
     * Runs a check whose result changes with time, such as that of a pause. A call that was committed before is not refused.
     *
     * @throws RepeatedCallException if the check fails and a call with this key was committed before
     */
    public void check(IdempotencyKey key, Runnable check) {
        try {
            check.run();
        } catch (Refusal refusal) {
            throw key == null ? refusal : once(key, () -> {
                responses.claimNow(key);
                return refusal;
            });
        }
    }

    private static String json(Object body) {
        try {
            return JSON.writeValueAsString(body);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(e);
        }
    }
}
