package dev.lockstep.kv;

import dev.lockstep.kv.KvState.Row;
import dev.lockstep.step.Json;
import dev.lockstep.step.KeyOperation;
import dev.lockstep.step.KeyOperation.Check;
import dev.lockstep.step.KeyOperation.Delete;
import dev.lockstep.step.KeyOperation.Get;
import dev.lockstep.step.KeyOperation.Increment;
import dev.lockstep.step.KeyOperation.Put;
import dev.lockstep.step.KeyOperation.PutIfAbsent;
import dev.lockstep.step.KeyOperation.Write;
import dev.lockstep.step.KeyResult;
import dev.lockstep.step.KeyResult.Reason;
import dev.lockstep.step.StepRefusedException.FailedPrecondition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides the key operations of a call (contract section C.3): which writes are applied, which rows are stored or removed, and the results.
 * A call writes each key at most once, so no write depends on another.
 */
public final class KvDecision {
    private final List<KeyOperation> operations;
    private final KvState state;
    private final boolean keepsExpiry;
    /** One for each operation; null for a read. */
    private final List<Outcome> outcomes = new ArrayList<>();
    private final Map<KvKey, Integer> writtenAt = new HashMap<>();

    /** What happens to a row. */
    private enum Effect { KEEP, STORE, REMOVE }

    /**
     * The outcome of a write.
     *
     * @param reason why it is not applied, null if it is
     * @param value the value of the result, JSON text; null without one
     * @param version the version of the result; 0 for a stored value, whose version the database will assign
     * @param stored the new row if the effect is {@link Effect#STORE}, without its version
     */
    private record Outcome(Reason reason, String value, long version, Effect effect, Row stored) {
        static Outcome stored(KvKey key, String value, Instant expiresAt, Optional<Row> live, Instant now) {
            return new Outcome(null, value, 0, Effect.STORE, new Row(key, value, 0, expiresAt, live.map(Row::createdAt).orElse(now), now));
        }

        static Outcome failed(Reason reason, Optional<Row> live) {
            return of(reason, live, Effect.KEEP);
        }

        static Outcome of(Reason reason, Optional<Row> live, Effect effect) {
            return new Outcome(reason, live.map(Row::value).orElse(null), live.map(Row::version).orElse(0L), effect, null);
        }
    }

    /** @param keepsExpiry whether a put leaves the expiry of an existing key as it is */
    KvDecision(List<KeyOperation> operations, KvState state, boolean keepsExpiry) {
        this.operations = operations;
        this.state = state;
        this.keepsExpiry = keepsExpiry;
        for (KeyOperation operation : operations) {
            outcomes.add(outcome(operation));
            if (operation instanceof Write write) {
                writtenAt.put(KvKey.of(write), outcomes.size() - 1);
            }
        }
    }

    /** Decides operations on the state that was loaded for them. */
    public static KvDecision of(List<KeyOperation> operations, KvState state) {
        return new KvDecision(operations, state, false);
    }

    private Outcome outcome(KeyOperation operation) {
        return switch (operation.type()) {
            case GET, GET_MANY, GET_PREFIX -> null;
            case PUT -> put((Put) operation, ((Put) operation).expiry().from(state.now()), ((Put) operation).expectedVersion());
            case PUT_IF_ABSENT -> put((PutIfAbsent) operation, ((PutIfAbsent) operation).expiry().from(state.now()), 0L);
            case DELETE -> delete((Delete) operation);
            case INCREMENT -> increment((Increment) operation);
            case CHECK -> check((Check) operation);
        };
    }

    private Outcome put(Write put, Instant newExpiry, Long expectedVersion) {
        KvKey key = KvKey.of(put);
        Optional<Row> live = state.live(key);
        Instant expiresAt = keepsExpiry && live.isPresent() ? live.get().expiresAt() : newExpiry;
        return failure(expectedVersion, live).map(reason -> Outcome.failed(reason, live))
            .orElseGet(() -> Outcome.stored(key, put.value().text(), expiresAt, live, state.now()));
    }

    /** Why a write that expects this version is not applied; empty if it is. */
    private static Optional<Reason> failure(Long expectedVersion, Optional<Row> live) {
        if (expectedVersion == null) {
            return Optional.empty();
        }
        if (expectedVersion == 0) {
            return live.map(row -> Reason.EXISTS);
        }
        if (live.isEmpty()) {
            return Optional.of(Reason.ABSENT);
        }
        return live.filter(row -> row.version() != expectedVersion).map(row -> Reason.VERSION);
    }

    private Outcome delete(Delete delete) {
        KvKey key = KvKey.of(delete);
        Optional<Row> live = state.live(key);
        Optional<Reason> failure = failure(delete.expectedVersion(), live);
        if (failure.isPresent()) {
            return Outcome.failed(failure.get(), live);
        }
        if (delete.expectedVersion() == null && live.isEmpty()) {
            // for the caller an expired row does not exist, but it can go now
            return Outcome.of(Reason.ABSENT, live, state.row(key).isPresent() ? Effect.REMOVE : Effect.KEEP);
        }
        return Outcome.of(null, live, live.isPresent() ? Effect.REMOVE : Effect.KEEP);
    }

    private Outcome check(Check check) {
        Optional<Row> live = state.live(KvKey.of(check));
        return Outcome.of(failure(check.expectedVersion(), live).orElse(null), live, Effect.KEEP);
    }

    private Outcome increment(Increment increment) {
        KvKey key = KvKey.of(increment);
        Optional<Row> live = state.live(key);
        Optional<KvNumber> current = live.isEmpty() ? Optional.of(KvNumber.ZERO) : KvNumber.ofJson(live.get().value());
        if (current.isEmpty()) {
            return Outcome.failed(Reason.TYPE, live);
        }
        Optional<KvNumber> sum = KvNumber.of(increment.delta()).flatMap(current.get()::plus).filter(number -> isWithin(number, increment));
        if (sum.isEmpty()) {
            return new Outcome(Reason.LIMIT, live.isEmpty() ? null : current.get().json(), live.map(Row::version).orElse(0L), Effect.KEEP, null);
        }
        // an existing counter keeps its expiry
        Instant expiresAt = live.isPresent() ? live.get().expiresAt() : increment.expiry().from(state.now());
        return Outcome.stored(key, sum.get().json(), expiresAt, live, state.now());
    }

    private static boolean isWithin(KvNumber sum, Increment increment) {
        return (increment.min() == null || sum.value().compareTo(increment.min()) >= 0)
            && (increment.max() == null || sum.value().compareTo(increment.max()) <= 0);
    }

    /** The first required write that is not applied. If there is one, nothing may be written. */
    public Optional<FailedPrecondition> failedPrecondition() {
        for (int i = 0; i < operations.size(); i++) {
            if (operations.get(i) instanceof Write write && write.isRequired() && outcomes.get(i).reason() != null) {
                return Optional.of(new FailedPrecondition(i, written(write, outcomes.get(i), Map.of())));
            }
        }
        return Optional.empty();
    }

    /** The writes that are applied. */
    public List<Write> applied() {
        return operations.stream().filter(Write.class::isInstance).map(Write.class::cast)
            .filter(write -> outcomes.get(writtenAt.get(KvKey.of(write))).reason() == null).toList();
    }

    /** The rows to store, in the order of the operations. */
    List<Row> stored() {
        return outcomes.stream().filter(outcome -> outcome != null && outcome.effect() == Effect.STORE).map(Outcome::stored).toList();
    }

    /** The keys whose rows must go. An absent key was locked by a row without a value, which must go too if the key stays absent. */
    List<KvKey> removed() {
        return writtenAt.entrySet().stream().filter(write -> isRemoved(write.getKey(), outcomes.get(write.getValue()).effect()))
            .map(Map.Entry::getKey).sorted().toList();
    }

    private boolean isRemoved(KvKey key, Effect effect) {
        return effect == Effect.REMOVE || effect == Effect.KEEP && state.row(key).isEmpty();
    }

    /**
     * The results, in the order of the operations.
     *
     * @param versions the versions that the database assigned to the stored keys
     */
    public List<KeyResult> results(Map<KvKey, Long> versions) {
        KvReads reads = new KvReads(writtenAt.keySet().stream().flatMap(key -> afterwards(key, versions).stream()).toList());
        KeyResult[] results = new KeyResult[operations.size()];
        for (int i = 0; i < results.length; i++) {
            if (operations.get(i) instanceof Write write) {
                results[i] = written(write, outcomes.get(i), versions);
            } else if (operations.get(i) instanceof Get get) {
                results[i] = reads.get(get, seenBy(i, KvKey.of(get), versions));
            }
        }
        for (int i : KvReads.order(operations)) {
            results[i] = reads.several(operations.get(i), state.read().getOrDefault(i, List.of()));
        }
        return List.of(results);
    }

    private static KeyResult.Written written(Write write, Outcome outcome, Map<KvKey, Long> versions) {
        long version = outcome.effect() == Effect.STORE ? versions.get(KvKey.of(write)) : outcome.version();
        return new KeyResult.Written(write.key(), outcome.reason(), outcome.value() == null ? null : Json.checked(outcome.value()), version);
    }

    /** What a get at this index sees: the writes before it, but not those behind it. */
    private Optional<Row> seenBy(int index, KvKey key, Map<KvKey, Long> versions) {
        Integer write = writtenAt.get(key);
        return write != null && write < index ? afterwards(key, versions) : state.live(key);
    }

    /** The live row of a written key after the call. */
    private Optional<Row> afterwards(KvKey key, Map<KvKey, Long> versions) {
        Outcome outcome = outcomes.get(writtenAt.get(key));
        return switch (outcome.effect()) {
            case STORE -> {
                Row row = outcome.stored();
                yield Optional.of(new Row(key, row.value(), versions.get(key), row.expiresAt(), row.createdAt(), row.updatedAt()));
            }
            case REMOVE -> Optional.empty();
            case KEEP -> state.live(key);
        };
    }
}
