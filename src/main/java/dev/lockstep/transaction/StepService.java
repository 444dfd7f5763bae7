package dev.lockstep.transaction;

import com.github.f4b6a3.uuid.UuidCreator;
import dev.lockstep.ack.AckDecision;
import dev.lockstep.ack.AckNotifier;
import dev.lockstep.ack.AckRights;
import dev.lockstep.ack.CursorRepository;
import dev.lockstep.append.Appends;
import dev.lockstep.append.Origin;
import dev.lockstep.claim.Delivery;
import dev.lockstep.hold.HeldMessages;
import dev.lockstep.kv.KvDecision;
import dev.lockstep.kv.KvKey;
import dev.lockstep.kv.KvRepository;
import dev.lockstep.message.PushDecision;
import dev.lockstep.message.PushState;
import dev.lockstep.platform.configuration.Setting;
import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.idempotency.IdempotentCalls;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.platform.trace.TraceContext;
import dev.lockstep.platform.wake.AfterCommit;
import dev.lockstep.pop.PopCall;
import dev.lockstep.pop.PopService;
import dev.lockstep.pop.StepPop;
import dev.lockstep.step.StepRefusedException;
import dev.lockstep.step.StepResult;
import dev.lockstep.step.StepResult.TimerSet;
import dev.lockstep.step.Timer;
import dev.lockstep.timer.TimerRepository;
import dev.lockstep.transaction.StepRepository.State;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Applies steps: locks and loads, decides, writes. Other features of the server use it inside their own transaction:
 *
 * <pre>{@code steps.apply(StepCall.of(caller, new Step().ack(ack).push(push), trace))}</pre>
 *
 * <p>A step must be valid: {@link StepParser} has read or checked it. Locks that the feature takes itself come first, in the lock order.
 */
@Stateless
@TransactionAttribute(TransactionAttributeType.REQUIRED)
public class StepService {

    @Inject
    private Appends appends;
    @Inject
    private StepRepository steps;
    @Inject
    private CursorRepository cursors;
    @Inject
    private PopService pops;
    @Inject
    private HeldMessages held;
    @Inject
    private KvRepository kv;
    @Inject
    private TimerRepository timers;
    @Inject
    private AckNotifier ackNotifier;
    @Inject
    private AfterCommit afterCommit;
    @Inject
    private StepHistoryRepository history;
    @Inject
    private IdempotentCalls keyed;
    @Inject
    private Settings settings;

    /**
     * Applies a step in the current transaction, or in a new one if there is none.
     *
     * @throws StepRefusedException for the first part that cannot be applied; the transaction rolls back
     */
    public StepResult apply(StepCall call) {
        return applyWithPop(call).result();
    }

    /** The same, also for steps with a pop. */
    public Outcome applyWithPop(StepCall call) {
        Pipeline load = new Pipeline();
        BooleanSupplier wasHeld = call.held().isEmpty() ? () -> true : held.complete(load, call.held());
        if (!call.writesAfterLoad()) {
            held.archive(load, call.archived());
        }
        State state = steps.begin(load, call);
        if (!wasHeld.getAsBoolean()) {
            throw new StepRefusedException(ErrorCode.REJECTED_ACK.wireName(),
                call.held().get(0).isShared() ? "the lease is lost" : "the handler ended its transaction, or settled its message, by itself");
        }
        AckRights.require(call.rights(), call.tenant(), call.acks(), state.cursors());
        StepDecision decision = decide(call, state);
        return write(List.of(decision), List.of(), state, false).get(0).tell();
    }

    /** Only takes the locks of a step. Steps that together have all its parts must follow in the same transaction. */
    public void lock(StepCall call) {
        steps.lock(call);
    }

    /** Sets the {@code lock_timeout} for the rest of the current transaction, and returns the former one. */
    public Duration replaceLockTimeout(Duration limit) {
        return steps.replaceLockTimeout(limit);
    }

    /**
     * Applies a batch in one transaction. A refused step does not affect the others.
     *
     * @param calls of one caller, without positions and without conflicts
     * @return one outcome for each step, in order. Empty if a cursor or a partition of the step is locked or missing; nothing of it is
     *     written, and it needs its own transaction.
     */
    public List<Optional<Outcome>> applyBatch(List<StepCall> calls) {
        State state = steps.lockFreeAndLoad(calls);
        List<Attempt> attempts = calls.stream().map(call -> attempt(call, state)).toList();
        List<StepDecision> decisions = attempts.stream().map(Attempt::decision).filter(Objects::nonNull).toList();
        List<StepCall> left = attempts.stream().filter(attempt -> attempt.decision() == null).map(Attempt::call).toList();
        Iterator<Outcome> outcomes = write(decisions, left, state, true).iterator();
        return attempts.stream().map(attempt -> attempt.outcome(outcomes)).toList();
    }

    /** A step of a batch: decided, refused, or neither if it needs its own transaction. */
    private record Attempt(StepCall call, StepDecision decision, StepRefusedException refused) {
        /** @param applied those of the decided steps; that of this step is next */
        Optional<Outcome> outcome(Iterator<Outcome> applied) {
            if (decision != null) {
                return Optional.of(applied.next());
            }
            return refused == null ? Optional.empty() : Optional.of(new Outcome(null, null, null, refused));
        }
    }

    /** A full queue comes last, so that a step that was applied before learns that. */
    private StepDecision decide(StepCall call, State state) {
        MisspeltBundleQueues.refuse(call.step(), queues -> steps.missingQueues(call.tenant(), queues));
        StepDecision decision = StepDecision.of(call, state, settings.number(Setting.ENTRY_MAX_BYTES));
        if (call.addsMessages()) {
            PushState locked = call.messages().isEmpty() ? new PushState(Map.of(), Map.of()) : state.pushes();
            appends.refusal(call.origin(), call.tenant(), call.messages(), locked, queue -> acks(call, state, queue)).ifPresent(refusal -> {
                throw new StepRefusedException(refusal.code().wireName(), refusal.getMessage());
            });
        }
        return decision;
    }

    /** Each step of a batch has its own trace. */
    private static Map<Timer, TraceContext> tracesOfTimers(List<StepCall> calls) {
        Map<Timer, TraceContext> traces = new IdentityHashMap<>();
        calls.forEach(call -> call.step().timers().forEach(timer -> traces.put(timer, call.trace())));
        return traces;
    }

    private static boolean acks(StepCall call, State state, String queue) {
        return call.held().stream().anyMatch(held -> held.message().queue().equals(queue))
            || call.acks().stream().anyMatch(ack -> state.cursors().partitions().get(ack.partitionId()).queue().equals(queue));
    }

    private Attempt attempt(StepCall call, State state) {
        if (!state.holds(call) || !AckRights.allow(call.rights(), call.tenant(), call.acks(), state.cursors())) {
            return new Attempt(call, null, null);
        }
        try {
            return new Attempt(call, decide(call, state), null);
        } catch (StepRefusedException e) {
            return new Attempt(call, null, e);
        }
    }

    /**
     * Writes the changes of the steps with one native query, and claims for their pops.
     *
     * @param left the steps of a batch of which nothing is written
     */
    private List<Outcome> write(List<StepDecision> decisions, List<StepCall> left, State state, boolean together) {
        List<StepCall> calls = decisions.stream().map(StepDecision::call).toList();
        Caller caller = (calls.isEmpty() ? left : calls).get(0).caller();
        Pipeline pipeline = new Pipeline();
        List<Timer> allTimers = StepRepository.all(calls, call -> call.step().timers());
        Supplier<List<TimerSet>> timersSet = allTimers.isEmpty() ? List::of
            : timers.write(pipeline, caller, allTimers, state.timers(), tracesOfTimers(calls)::get);
        kv.unlock(pipeline, caller.tenant(), StepRepository.all(left, call -> call.step().keys()), state.keys());
        List<KvDecision> keys = decisions.stream().map(StepDecision::keys).filter(Objects::nonNull).toList();
        kv.write(pipeline, caller.tenant(), state.keys(), keys);
        List<AckDecision> acks = decisions.stream().map(StepDecision::acks).filter(Objects::nonNull).toList();
        if (together && acks.stream().anyMatch(AckDecision::hasDeadLetters)) {
            pipeline.waitAMoment();
        }
        if (!acks.isEmpty() || !state.targets().isEmpty()) {
            cursors.write(pipeline, decisions.stream().map(StepDecision::cursors).toList(), acks);
        }
        calls.stream().filter(StepCall::writesAfterLoad).forEach(call -> held.archive(pipeline, call.archived()));
        List<PushDecision.Result> results = append(pipeline, calls, state);
        // a step that began before the history was turned on may not know its transactionIds
        if (history.isOn() && !calls.isEmpty() && results.stream().noneMatch(result -> result.status() == PushDecision.Status.DETOURED)) {
            Iterator<String> transactionIds = results.stream().map(PushDecision.Result::transactionId).iterator();
            history.add(pipeline, caller, decisions.stream().map(decision -> decision.recorded(transactionIds)).toList());
        }
        if (!allTimers.isEmpty()) {
            // only the write tells whether a timer has replaced another
            steps.runAsUpdate(pipeline);
        }
        Pipeline rest = allTimers.isEmpty() ? pipeline : new Pipeline();
        List<Outcome> outcomes = outcomes(decisions, state, results.iterator(), timersSet.get().iterator());
        keyed.keep(rest, calls, outcomes.stream().map(Optional::of).toList());
        steps.runAsUpdate(rest);
        Pipeline reads = new Pipeline();
        List<PopCall> wanted = calls.stream().map(StepCall::pop).filter(Objects::nonNull).map(StepPop::call).toList();
        Supplier<List<Optional<Delivery>>> claims = wanted.isEmpty() ? List::of
            : pops.claim(reads, wanted, together ? PopService.Company.STEPS : PopService.Company.STEP);
        steps.run(reads);
        List<Optional<Delivery>> deliveries = claims.get();
        notifyAfterCommit(decisions, state, deliveries);
        Iterator<Outcome> written = outcomes.iterator();
        Iterator<Optional<Delivery>> next = deliveries.iterator();
        return calls.stream().map(call -> call.pop() == null ? written.next()
            : written.next().with(next.next().orElseGet(() -> Delivery.nothing(call.pop().request())))).toList();
    }

    /** Without the popped messages. */
    private static List<Outcome> outcomes(List<StepDecision> decisions, State state, Iterator<PushDecision.Result> pushed,
                                          Iterator<TimerSet> timer) {
        Map<KvKey, Long> version = state.keys() == null ? Map.of() : state.keys().versions();
        return decisions.stream().map(decision -> new Outcome(UuidCreator.getTimeOrderedEpochPlus1(),
            decision.result(pushed, version, timer), null, null,
            decision.acks() == null ? Optional.empty() : decision.acks().retryDelay(),
            warnings(decision.call(), state::pushes))).toList();
    }

    private static List<String> warnings(StepCall call, Supplier<PushState> pushes) {
        List<String> ofLeases = call.warningsOfLeases();
        return call.messages().isEmpty() ? ofLeases
            : Stream.concat(ofLeases.stream(), pushes.get().warnings(call.messages()).stream()).toList();
    }

    /** Adds the messages of the steps, and returns one result for each. */
    private List<PushDecision.Result> append(Pipeline pipeline, List<StepCall> calls, State state) {
        List<StepCall> pushing = calls.stream().filter(call -> !call.messages().isEmpty()).toList();
        return pushing.isEmpty() ? List.of()
            : appends.write(pipeline, Origin.STEP, calls.get(0).tenant(), pushing.stream().map(StepCall::messages).toList(), state.pushes());
    }

    private void notifyAfterCommit(List<StepDecision> decisions, State state, List<Optional<Delivery>> deliveries) {
        List<StepDecision> acking = decisions.stream().filter(decision -> decision.acks() != null).toList();
        if (!acking.isEmpty()) {
            ackNotifier.notifyAfterCommit(acking.stream().map(StepDecision::acks).toList(), acking.stream().map(StepDecision::cursors).toList(),
                state.cursors().partitions(), deliveries.stream().flatMap(Optional::stream)
                    .flatMap(next -> next.prolonged(state.cursors().cursors(), state.cursors().now())).collect(Collectors.toSet()));
        }
        afterCommit.fire(decisions.stream().flatMap(decision -> decision.positioned(state.targets()).stream()).toList());
    }
}
