package dev.lockstep.transaction;

import dev.lockstep.platform.batch.BatchCommitter;
import dev.lockstep.platform.batch.BatchedCall;
import dev.lockstep.pop.PopCall;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Steps of one request that join a batch together. They are of one kind, and have no conflicts with each other. */
@NullMarked
final class StepGroup implements BatchedCall {
    static final int MAX_WEIGHT = PopCall.MAX_MESSAGES_OF_BATCH;
    /** So that a batch has no more steps than it may have calls. */
    private static final int LEAST_WEIGHT = MAX_WEIGHT / BatchCommitter.MAX_CALLS;

    private final List<StepCall> calls = new ArrayList<>();
    private final Set<Object> conflicts = new HashSet<>();
    private int weight;

    /** Adds a step that fits a batch, and returns whether it fits this group too. The first one always does. */
    boolean add(StepCall call) {
        int own = Math.max(LEAST_WEIGHT, call.weight());
        List<Object> changed = call.conflicts();
        boolean fits = calls.isEmpty()
            || weight + own <= MAX_WEIGHT && call.kind().equals(kind()) && changed.stream().noneMatch(conflicts::contains);
        if (!fits) {
            return false;
        }
        calls.add(call);
        conflicts.addAll(changed);
        weight += own;
        return true;
    }

    List<StepCall> calls() {
        return calls;
    }

    boolean isPatient() {
        return calls.getFirst().isPatient();
    }

    @Override
    public Object kind() {
        return calls.getFirst().kind();
    }

    @Override
    public Collection<?> conflicts() {
        return conflicts;
    }

    @Override
    public Collection<?> locks() {
        return StepRepository.all(calls, StepCall::locks);
    }

    @Override
    public int weight() {
        return weight;
    }
}
