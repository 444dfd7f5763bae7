package dev.lockstep.message;

import dev.lockstep.message.PushDecision.Result;
import dev.lockstep.message.PushDecision.Status;
import dev.lockstep.message.PushResponses.ItemResponse;
import dev.lockstep.platform.configuration.Setting;
import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.maintenance.Switch;
import dev.lockstep.platform.maintenance.Switches;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.platform.trace.TraceContext;
import dev.lockstep.step.Push;
import dev.lockstep.storage.Storage;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Stores pushed messages, each with its own result (contract section B.1). During push maintenance, and until the messages from then are
 * stored, it buffers them instead (contract section K.8).
 */
@Stateless
@TransactionAttribute(TransactionAttributeType.REQUIRED)
public class PushService {
    @Inject
    private Storage storage;

    @Inject
    private MessageRepository repository;
    @Inject
    private BufferedMessageRepository buffered;
    @Inject
    private PushNotifier notifier;
    @Inject
    private Settings settings;
    @Inject
    private Switches switches;
    @Inject
    private QueueRepository queues;
    @Inject
    private FullQueues full;

    /** The result of each push, in order. */
    public List<ItemResponse> push(Caller caller, TraceContext trace, List<Push> pushes) {
        return push(PushCall.of(caller, trace, pushes, settings.number(Setting.ENTRY_MAX_BYTES)));
    }

    /** The result of each item of the call, in order. */
    public List<ItemResponse> push(PushCall call) {
        return push(call, true);
    }

    /** The same for the runs of schedules. Like timers, they are not refused by a full queue. */
    public List<ItemResponse> pushDue(PushCall call) {
        return push(call, false);
    }

    private List<ItemResponse> push(PushCall call, boolean isBounded) {
        List<NewMessage> messages = call.fitting();
        if (messages.isEmpty()) {
            return responses(call, Map.of());
        }
        if (switches.isOn(Switch.PUSH_MAINTENANCE)) {
            if (isBounded) {
                refusalByName(call.tenant(), messages).ifPresent(PushService::refuse);
                storage.requireRoom();
            }
            return responses(call, buffer(call.tenant(), messages));
        }
        Pipeline load = new Pipeline();
        Supplier<PushState> state = repository.lockAndLoad(load, call.tenant(), messages);
        repository.run(load);
        PushState locked = state.get();
        if (isBounded) {
            storage.requireRoom();
            full.refusal(messages, locked, queue -> false).ifPresent(PushService::refuse);
        }
        return responses(call, store(call.tenant(), List.of(messages), locked), locked);
    }

    /**
     * The results of a batch of calls of one tenant. It waits for no lock: a call whose partition is locked or missing has no result, and
     * nothing of it is stored. The same holds for a call to a full queue.
     */
    public List<Optional<List<ItemResponse>>> pushTogether(List<PushCall> calls) {
        if (storage.refusal().isPresent()) {
            return Collections.nCopies(calls.size(), Optional.empty());
        }
        UUID tenant = calls.get(0).tenant();
        List<NewMessage> messages = calls.stream().flatMap(call -> call.fitting().stream()).toList();
        if (switches.isOn(Switch.PUSH_MAINTENANCE)) {
            if (refusalByName(tenant, messages).isPresent()) {
                return Collections.nCopies(calls.size(), Optional.empty());
            }
            Map<NewMessage, Result> results = buffer(tenant, messages);
            return calls.stream().map(call -> Optional.of(responses(call, results))).toList();
        }
        Pipeline load = new Pipeline();
        Supplier<PushState> loaded = repository.lockFreeAndLoad(load, tenant, messages);
        repository.run(load);
        PushState state = loaded.get();
        Map<NewMessage, Result> results = store(tenant, calls.stream().map(PushCall::fitting)
            .filter(own -> state.holds(own) && full.refusal(own, state, queue -> false).isEmpty()).toList(), state);
        return calls.stream()
            .map(call -> Optional.of(call).filter(held -> results.keySet().containsAll(held.fitting()))
                .map(held -> responses(held, results, state))).toList();
    }

    private List<ItemResponse> responses(PushCall call, Map<NewMessage, Result> results, PushState state) {
        List<ItemResponse> responses = responses(call, results);
        responses.set(0, responses.get(0).with(state.warnings(call.fitting())));
        return responses;
    }

    private List<ItemResponse> responses(PushCall call, Map<NewMessage, Result> results) {
        notifier.countErrorsAfterCommit(call.messages().size() - call.fitting().size());
        return call.responses(results);
    }

    private Map<NewMessage, Result> store(UUID tenant, List<List<NewMessage>> calls, PushState state) {
        Predicate<NewMessage> waits = message -> state.partitions().get(message.target()).isBuffered();
        PushDecision decision = PushDecision.ofCalls(
            calls.stream().map(call -> call.stream().filter(waits.negate()).toList()).toList(), state);
        Pipeline write = new Pipeline();
        repository.write(write, tenant, decision);
        Map<NewMessage, Result> results = buffer(write, tenant, calls.stream().flatMap(List::stream).filter(waits).toList(),
            state.encryptingQueues());
        repository.run(write);
        notifier.notifyAfterCommit(tenant, decision);
        decision.results().forEach(result -> results.put(result.message(), result));
        return results;
    }

    private Map<NewMessage, Result> buffer(UUID tenant, List<NewMessage> messages) {
        Pipeline write = new Pipeline();
        Map<NewMessage, Result> results = buffer(write, tenant, messages,
            buffered.encryptingQueues(tenant, messages.stream().map(NewMessage::queue).distinct().toList()));
        buffered.run(write);
        return results;
    }

    private Map<NewMessage, Result> buffer(Pipeline write, UUID tenant, List<NewMessage> messages, Set<String> encryptingQueues) {
        repository.requireKnownToAllNodes(messages);
        Map<NewMessage, Result> results = new IdentityHashMap<>();
        messages.forEach(message -> results.put(message, new Result(message.identified(), Status.BUFFERED, null)));
        buffered.add(write, tenant, messages.stream().map(message -> results.get(message).message()).toList(), encryptingQueues);
        notifier.countBufferedAfterCommit(messages.size());
        return results;
    }

    /** For a full queue, where no partition is locked. */
    private Optional<Refusal> refusalByName(UUID tenant, List<NewMessage> messages) {
        return queues.bounds(tenant, messages.stream().map(NewMessage::queue).distinct().toList()).stream()
            .flatMap(bound -> full.refusal(bound).stream()).findFirst();
    }

    private static void refuse(Refusal refusal) {
        throw refusal;
    }
}
