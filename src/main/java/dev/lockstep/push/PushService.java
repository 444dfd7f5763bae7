package dev.lockstep.push;

import dev.lockstep.append.Appends;
import dev.lockstep.append.Origin;
import dev.lockstep.append.PushNotifier;
import dev.lockstep.message.MessageRepository;
import dev.lockstep.message.NewMessage;
import dev.lockstep.message.PushDecision.Result;
import dev.lockstep.message.PushState;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.push.PushResponses.ItemResponse;
import dev.lockstep.queue.QueueRepository;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * Stores pushed messages, each with its own result (contract section B.1). During push maintenance, and until the messages from then are
 * stored, it buffers them instead (contract section K.8).
 */
@NullMarked
@Stateless
@TransactionAttribute(TransactionAttributeType.REQUIRED)
public class PushService {
    @Inject
    private Appends appends;
    @Inject
    private MessageRepository repository;
    @Inject
    private PushNotifier notifier;
    @Inject
    private QueueRepository queues;

    /** The result of each item of the call, in order. */
    public List<ItemResponse> push(Origin origin, PushCall call) {
        List<NewMessage> messages = call.fitting();
        if (messages.isEmpty()) {
            return responses(call, Collections.emptyIterator(), new PushState(Map.of(), Map.of()));
        }
        PushState state = appends.lock(origin, call.tenant(), messages);
        appends.refusal(origin, call.tenant(), messages, state, queue -> false).ifPresent(refusal -> {
            throw refusal;
        });
        return responses(call, write(origin, List.of(call), state), state);
    }

    /**
     * The results of a batch of calls of one tenant. It waits for no lock: a call whose partition is locked or missing has no result, and
     * nothing of it is stored. The same holds for a call that is refused.
     */
    public List<Optional<List<ItemResponse>>> pushTogether(List<PushCall> calls) {
        UUID tenant = calls.getFirst().tenant();
        Pipeline load = new Pipeline();
        List<NewMessage> messages = calls.stream().flatMap(call -> call.fitting().stream()).toList();
        Supplier<PushState> loaded = appends.lock(load, Origin.PUSH, tenant, messages, Appends.Locking.SKIP);
        repository.run(load);
        PushState state = loaded.get();
        List<Optional<PushCall>> accepted = calls.stream().map(call -> Optional.of(call).filter(own -> state.holds(own.fitting())
            && appends.refusal(Origin.PUSH, tenant, own.fitting(), state, queue -> false).isEmpty())).toList();
        List<PushCall> stored = accepted.stream().flatMap(Optional::stream).toList();
        Iterator<Result> results = stored.isEmpty() ? Collections.emptyIterator() : write(Origin.PUSH, stored, state);
        return accepted.stream().map(call -> call.map(own -> responses(own, results, state))).toList();
    }

    private Iterator<Result> write(Origin origin, List<PushCall> calls, PushState state) {
        return repository.runAlone(write ->
            appends.write(write, origin, calls.getFirst().tenant(), calls.stream().map(PushCall::fitting).toList(), state)).iterator();
    }

    private List<ItemResponse> responses(PushCall call, Iterator<Result> results, PushState state) {
        notifier.countAfterCommit(PushNotifier.Outcome.ERROR, call.messages().size() - call.fitting().size());
        List<ItemResponse> responses = call.responses(results);
        List<String> warnings = state.isMaintenance() ? warningsInMaintenance(call) : state.warnings(call.fitting());
        if (!warnings.isEmpty()) {
            responses.set(0, responses.getFirst().with(warnings));
        }
        return responses;
    }

    private List<String> warningsInMaintenance(PushCall call) {
        Map<String, Boolean> isOrdered = new HashMap<>();
        return PushState.warnings(call.fitting(),
            message -> isOrdered.computeIfAbsent(message.queue(), queue -> queues.isOrdered(call.tenant(), queue)));
    }
}
