package dev.lockstep.kv;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.kv.LockOperations.Guard;
import dev.lockstep.kv.LockOperations.Holder;
import dev.lockstep.kv.LockOperations.Operation;
import dev.lockstep.kv.LockOperations.Result;
import dev.lockstep.platform.json.WireTime;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.step.Expiry;
import dev.lockstep.step.Json;
import dev.lockstep.step.KeyOperation;
import dev.lockstep.step.KeyResult;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Applies operations on locks. A permit is the key {@code <name>#<slot>} in the namespace {@value #NAMESPACE}; its version is the token of
 * the holder, which grows with every acquisition and renewal.
 */
@Stateless
@TransactionAttribute(TransactionAttributeType.REQUIRED)
public class LockService {
    static final String NAMESPACE = "queen-locks";

    @Inject
    private KvService keys;
    @Inject
    private KvEntryRepository repository;

    /** A permit that somebody holds. */
    private record Permit(int slot, KvEntryRepository.Held row) {
        String owner() {
            JsonNode owner = Json.checked(row.value()).tree().path("owner");
            return owner.isTextual() ? owner.textValue() : null;
        }

        Holder holder(boolean isWhole) {
            return isWhole ? new Holder(slot, owner(), row.version(), WireTime.trimmed(row.createdAt()), WireTime.trimmed(row.expiresAt()),
                WireTime.trimmed(row.updatedAt())) : new Holder(slot, owner(), null, null, null, null);
        }
    }

    /** @param index the place of the operation in its call */
    public Result apply(Caller caller, int index, Operation operation) {
        return switch (operation.action()) {
            case ACQUIRE -> acquire(caller, index, operation);
            case RENEW -> renew(caller, index, operation);
            case RELEASE -> release(caller, index, operation);
            case GET -> get(caller, index, operation);
        };
    }

    private Result acquire(Caller caller, int index, Operation lock) {
        // two acquisitions of one owner must not get two permits, so one of them waits for the other
        keys.apply(caller, List.of(KeyOperation.check(NAMESPACE, lock.name() + "#", 0)));
        List<Permit> held = held(caller, lock).stream().filter(permit -> permit.slot() < lock.permits()).toList();
        Optional<Permit> own = held.stream().filter(permit -> lock.owner() != null && lock.owner().equals(permit.owner())).findFirst();
        if (own.isPresent()) {
            return granted(index, lock, own.get().slot(), own.get().row().version(), true);
        }
        Set<Integer> taken = held.stream().map(Permit::slot).collect(Collectors.toSet());
        for (int slot : IntStream.range(0, lock.permits()).filter(free -> !taken.contains(free)).toArray()) {
            KeyResult.Written written = write(caller, KeyOperation.putIfAbsent(NAMESPACE, key(lock, slot), value(lock.owner()),
                new Expiry(lock.ttlSeconds())));
            if (written.applied()) {
                return granted(index, lock, slot, written.version(), false);
            }
        }
        return new Result(index, "acquire", lock.name(), false, null, null, null, null, "held", null, null, null, null, holders(held));
    }

    private static Result granted(int index, Operation lock, int slot, long token, boolean already) {
        return new Result(index, "acquire", lock.name(), true, already ? true : null, null, null, null, null, slot, token, lock.owner(),
            guard(lock, slot, token), null);
    }

    private Result renew(Caller caller, int index, Operation lock) {
        long token = lock.token();
        Optional<Permit> own = held(caller, lock).stream().filter(permit -> permit.slot() == lock.slot()).findFirst();
        if (lock.owner() != null && own.isPresent() && lock.owner().equals(own.get().owner()) && own.get().row().version() > token) {
            // the owner has renewed already, and the response was lost
            token = own.get().row().version();
        }
        Object value = own.isPresent() ? Json.checked(own.get().row().value()) : value(lock.owner());
        KeyResult.Written written = write(caller,
            KeyOperation.put(NAMESPACE, key(lock, lock.slot()), value, new Expiry(lock.ttlSeconds())).expect(token));
        return written.applied()
            ? new Result(index, "renew", lock.name(), null, null, true, null, null, null, lock.slot(), written.version(), null,
                guard(lock, lock.slot(), written.version()), null)
            : new Result(index, "renew", lock.name(), null, null, false, null, null, "lost", lock.slot(), null, null, null,
                holdersOfSlot(caller, lock));
    }

    private Result release(Caller caller, int index, Operation lock) {
        boolean released = write(caller, KeyOperation.delete(NAMESPACE, key(lock, lock.slot())).expect(lock.token())).applied();
        return new Result(index, "release", lock.name(), null, null, null, released, null, released ? null : "lost", lock.slot(), null, null,
            null, released ? null : holdersOfSlot(caller, lock));
    }

    private Result get(Caller caller, int index, Operation lock) {
        List<Holder> holders = held(caller, lock).stream().map(permit -> permit.holder(true)).toList();
        return new Result(index, "get", lock.name(), null, null, null, null, !holders.isEmpty(), null, null, null, null, null, holders);
    }

    private KeyResult.Written write(Caller caller, KeyOperation write) {
        return (KeyResult.Written) keys.apply(caller, List.of(write)).get(0);
    }

    private List<Holder> holdersOfSlot(Caller caller, Operation lock) {
        return holders(held(caller, lock).stream().filter(permit -> permit.slot() == lock.slot()).toList());
    }

    private static List<Holder> holders(List<Permit> held) {
        return held.stream().map(permit -> permit.holder(false)).toList();
    }

    /** The permits that are held now, in the order of their slots. Skips keys that somebody wrote by hand. */
    private List<Permit> held(Caller caller, Operation lock) {
        return repository.held(caller.tenant(), NAMESPACE, lock.name() + "#").stream()
            .map(row -> permit(row, row.key().substring(lock.name().length() + 1))).filter(Objects::nonNull)
            .sorted(Comparator.comparingInt(Permit::slot)).toList();
    }

    private static Permit permit(KvEntryRepository.Held row, String slot) {
        return slot.matches("0|[1-9][0-9]{0,3}") ? new Permit(Integer.parseInt(slot), row) : null;
    }

    private static String key(Operation lock, int slot) {
        return lock.name() + "#" + slot;
    }

    private static Map<String, String> value(String owner) {
        return Collections.singletonMap("owner", owner);
    }

    private static Guard guard(Operation lock, int slot, long token) {
        return new Guard("check", NAMESPACE, key(lock, slot), token, true);
    }
}
