package dev.lockstep.transaction;

import dev.lockstep.append.Detours;
import dev.lockstep.kv.KvKey;
import dev.lockstep.message.NewMessage;
import dev.lockstep.platform.database.BeforeCommit;
import dev.lockstep.platform.database.Planner;
import dev.lockstep.step.KeyOperation;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.step.StepRefusedException;
import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The steps that Java callers have handed over in the current transaction, until it commits. */
@NullMarked
@ApplicationScoped
public class StepsAtCommit {
    /** Marks a transaction whose steps are applied together with that of its handler. */
    private static final Object WITH_HANDLER = new Object();

    private record Waiting(List<StepCall> calls) {
    }

    @Inject
    private StepService steps;
    @Inject
    private JoinedSteps joined;
    @Inject
    private Detours detours;
    @Inject
    private Planner planner;
    @Inject
    private BeforeCommit beforeCommit;
    @Inject
    private DataSourceCheck dataSources;
    @Resource(lookup = "java:comp/TransactionSynchronizationRegistry")
    private TransactionSynchronizationRegistry transaction;

    void start(@Observes @Initialized(ApplicationScoped.class) Object started) {
        // creates the bean in Lockstep's naming context; a handler commits in that of its own deployment
    }

    void add(StepCall call) {
        List<StepCall> waiting = waiting();
        if (waiting.isEmpty()) {
            transaction.putResource(this, new Waiting(waiting));
            detours.allowForCaller();
            // the writes of a flush may wait for locks
            beforeCommit.runAfterFlush(this::applyAtCommit);
        }
        // a copy, because the caller may go on with its step
        waiting.add(merged(List.of(call)));
    }

    private List<StepCall> waiting() {
        return transaction.getResource(this) instanceof Waiting waiting ? waiting.calls() : new ArrayList<>();
    }

    private void applyAtCommit() {
        try {
            if (!Boolean.TRUE.equals(transaction.getResource(WITH_HANDLER)) && !waiting().isEmpty()) {
                joined.run(waiting(), () -> {
                    List<StepCall> calls = fewest(take());
                    lockTogether(calls);
                    return calls.stream().map(steps::apply).toList();
                });
            }
        } catch (RuntimeException e) {
            throw StepFailures.ofJoined(e);
        }
    }

    /**
     * Puts a handler's step behind the steps of its call, and before those of the flush. All take their locks together. It must be
     * called when the handler has returned.
     *
     * @return applies them, and must run before the commit. It throws a {@link StepRefusedException} only for the handler's step
     */
    public Runnable including(StepCall ofHandler) {
        int ofCall = waiting().size();
        transaction.putResource(WITH_HANDLER, true);
        return () -> {
            dataSources.now();
            List<StepCall> all = take();
            List<StepCall> earlier = fewest(all.subList(0, ofCall));
            List<StepCall> later = fewest(all.subList(ofCall, all.size()));
            transaction.putResource(WITH_HANDLER, false);
            if (!earlier.isEmpty() || !later.isEmpty()) {
                List<StepCall> own = ofHandler.mayWrite() ? List.of(ofHandler) : List.of();
                lockTogether(Stream.of(earlier, own, later).flatMap(List::stream).toList());
            }
            earlier.forEach(this::applyBesideHandler);
            steps.applyWithPop(ofHandler);
            later.forEach(this::applyBesideHandler);
        };
    }

    private void applyBesideHandler(StepCall call) {
        try {
            steps.apply(call);
        } catch (StepRefusedException e) {
            throw new IllegalStateException("a step that the handler left for the commit was refused: " + e.getMessage(), e);
        }
    }

    private List<StepCall> take() {
        List<StepCall> waiting = waiting();
        if (!waiting.isEmpty()) {
            transaction.putResource(this, new Waiting(new ArrayList<>()));
            planner.share();
        }
        return waiting;
    }

    private static List<StepCall> fewest(List<StepCall> calls) {
        return !calls.isEmpty() && arePlainPushes(calls) ? List.of(merged(calls)) : calls;
    }

    private void lockTogether(List<StepCall> all) {
        if (all.size() > 1) {
            all.stream().collect(Collectors.groupingBy(StepCall::tenant, TreeMap::new, Collectors.toList())).values()
                .forEach(ofTenant -> steps.lock(merged(ofTenant)));
        }
    }

    /** Whether the steps together do what they would do one after the other. */
    private static boolean arePlainPushes(List<StepCall> calls) {
        return !NewMessage.repeatAnId(StepRepository.all(calls, StepCall::messages)) && calls.stream().allMatch(call ->
            call.caller().equals(calls.getFirst().caller()) && call.acks().isEmpty() && call.step().keys().isEmpty()
                && call.step().timers().isEmpty() && call.step().positions().isEmpty());
    }

    /** All parts of the steps, without a second write of a key. */
    private static StepCall merged(List<StepCall> calls) {
        Step step = new Step();
        Set<KvKey> written = new HashSet<>();
        for (StepCall call : calls) {
            call.acks().forEach(step::ack);
            call.step().operations().stream().filter(Push.class::isInstance).map(Push.class::cast).forEach(step::push);
            call.step().keys().stream().filter(key -> !(key instanceof KeyOperation.Write write) || written.add(KvKey.of(write)))
                .forEach(step::key);
            call.step().timers().forEach(step::timer);
            call.step().positions().forEach(step::position);
        }
        return StepCall.of(calls.getFirst().caller(), step, null).atCommit();
    }
}
