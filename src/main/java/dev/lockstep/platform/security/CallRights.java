package dev.lockstep.platform.security;

import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.step.KeyOperation;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.step.Timer;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Checks the queues that one call names against the {@link Rights} of its token. Each {@code require} throws a {@link Refusal} with the
 * code {@code forbidden}. Routes ask before a call joins a batch, waits, or gets the response of an Idempotency-Key.
 *
 * <p>For a token without patterns the level of the route has decided everything, and these methods do nothing.
 */
@NullMarked
public final class CallRights {
    /** For tokens without patterns, and for code in the server. */
    public static final CallRights UNRESTRICTED = new CallRights(Rights.ALL, AccessLevel.PUBLIC, Right::name, true);

    private final Rights rights;
    private final AccessLevel level;
    private final Function<Right, String> roleNames;
    private final boolean readersGetPayloads;
    private boolean hasNamedQueue;
    private boolean onlyReadsSome;

    CallRights(Rights rights, AccessLevel level, Function<Right, String> roleNames, boolean readersGetPayloads) {
        this.rights = rights;
        this.level = level;
        this.roleNames = roleNames;
        this.readersGetPayloads = readersGetPayloads;
    }

    /** Whether the token has patterns. */
    public boolean isRestricted() {
        return rights.hasPatterns();
    }

    public boolean has(Right right, String queue) {
        return rights.has(right, queue);
    }

    /** Whether the call may concern any queue, so that none has to be looked up. */
    public boolean hasEverywhere(Right right) {
        return !isRestricted() || rights.hasEverywhere(right);
    }

    /** Whether a role without a pattern opens the route. */
    public boolean hasPlainRole() {
        return rights.may(level);
    }

    /** For a call that names no queue. */
    public void requirePlainRole() {
        requirePlainRole("this call may concern any queue, so it needs");
    }

    private void requirePlainRole(String why) {
        if (!hasPlainRole()) {
            throw refusal(why + " the role " + roleNames.apply(Right.of(level)) + " without a pattern");
        }
    }

    /** For a queue that the call names. */
    public void require(Right right, String queue) {
        if (lacks(right, queue)) {
            throw missing(right, "the queue " + queue);
        }
    }

    /** For the queue of each of these. */
    public <T> void require(Right right, Collection<T> parts, Function<T, String> queue) {
        if (isRestricted()) {
            parts.forEach(part -> require(right, queue.apply(part)));
        }
    }

    /** For a filter, where no name means all queues. */
    public void requireFilter(Right right, @Nullable String queue) {
        if (queue == null || queue.isEmpty()) {
            requirePlainRole("name a queue, or use");
        } else {
            require(right, queue);
        }
    }

    /** For the queue behind an id or a name, such as that of a {@code partition}. The refusal does not name the queue. */
    public void requireStored(Right right, String queue, String what) {
        if (lacks(right, queue)) {
            throw missing(right, "the queue of this " + what);
        }
    }

    /** For a namespace of keys, which patterns match like a queue. */
    public void requireNamespace(Right right, String namespace) {
        if (lacks(right, namespace)) {
            throw missing(right, "the namespace " + namespace);
        }
    }

    /** Their results have values, so a server that hides these from readers refuses readers here. */
    public void requireKeys(List<KeyOperation> operations) {
        if (isRestricted()) {
            for (KeyOperation operation : operations) {
                boolean writes = operation instanceof KeyOperation.Write && operation.type() != KeyOperation.Type.CHECK;
                requireNamespace(writes || !readersGetPayloads ? Right.OPERATE : Right.READ, operation.namespace());
            }
        }
    }

    /** A pattern takes nothing away from a plain role that opens the route. */
    public void requireTimers(List<Timer> timers) {
        if (isRestricted() && !hasPlainRole()) {
            for (Timer timer : timers) {
                require(Right.PUSH, timer.queue());
                if (timer instanceof Timer.Schedule schedule && schedule.after() != null) {
                    schedule.after().queues().forEach(queue -> require(Right.AWAIT, queue));
                }
            }
        }
    }

    /** For all parts of a step but its acks, whose queues have to be looked up. */
    public void requireParts(Step step) {
        if (isRestricted()) {
            for (Step.Operation operation : step.operations()) {
                if (operation instanceof Push push) {
                    require(Right.PUSH, push.queue());
                }
            }
            step.positions().forEach(position -> require(Right.OPERATE, position.queue()));
            requireKeys(step.keys());
            requireTimers(step.timers());
        }
    }

    /** Whether the call has named queues, and may do more than read on each. Then no payloads are hidden from it. */
    boolean operatesItsQueues() {
        return hasNamedQueue && !onlyReadsSome;
    }

    private boolean lacks(Right right, String queue) {
        if (!isRestricted()) {
            return false;
        }
        hasNamedQueue = true;
        onlyReadsSome |= !readersGetPayloads && !rights.has(Right.OPERATE, queue);
        return !rights.has(right, queue);
    }

    private Refusal missing(Right right, String where) {
        return refusal("the token lacks the right " + roleNames.apply(right) + " on " + where);
    }

    private static Refusal refusal(String why) {
        return new Refusal(ErrorCode.FORBIDDEN, "Insufficient permissions: " + why);
    }
}
