package dev.lockstep.spring.internal.listener;

import dev.lockstep.internal.Causes;
import dev.lockstep.spring.internal.KotlinDefaults;
import dev.lockstep.worker.spi.HandlerResult;
import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the work of a failed listener call from committing when advice retries the call or catches its exception.
 *
 * <p>The method runs at most once in a transaction. If it throws and the advice carries on, that transaction rolls back and the advice runs
 * again in a new one. There the guard replays the earlier exceptions without calling the method. So a fallback's work commits with the ack,
 * and a retry reaches the method in a clean transaction.
 */
@NullMarked
public final class AdviceGuard implements AutoCloseable {
    /** Advice that retries without end must not keep a message from its retry limit. */
    private static final int MAX_REPLAYS = 10;

    private static final ThreadLocal<@Nullable AdviceGuard> CURRENT = new ThreadLocal<>();

    /** One call of the proxy, during which advice may proceed to the method several times. */
    private static final class Call {
        private int replayed;
        private boolean hasRun;
        private boolean isRunning;
        private @Nullable Object result;
        private volatile @Nullable Throwable failure;
        private volatile boolean hasLeftThread;
    }

    private final Thread thread = Thread.currentThread();
    private final List<Throwable> replays = new ArrayList<>();
    private Call call = new Call();
    private @Nullable Throwable handledByAdvice;

    private AdviceGuard() {
    }

    /** Guards the listener calls on this thread until it is closed. */
    public static AdviceGuard open() {
        AdviceGuard guard = new AdviceGuard();
        CURRENT.set(guard);
        return guard;
    }

    /** Null inside the listener method: the calls that it makes itself are not guarded. */
    public static @Nullable AdviceGuard current() {
        AdviceGuard guard = CURRENT.get();
        return guard == null || guard.call.isRunning ? null : guard;
    }

    @Override
    public void close() {
        CURRENT.remove();
    }

    /** Called after a rollback. Returns whether advice has handled the failure, and so needs a new transaction. */
    boolean prepareReplay() {
        Throwable handled = handledByAdvice;
        handledByAdvice = null;
        return handled != null && replays.size() < MAX_REPLAYS && replays.add(handled);
    }

    /** Returns what the advice has returned, unless that would commit the work of a failed call. */
    @Nullable Object invoke(Object proxy, Method method, @Nullable Object[] arguments) throws Throwable {
        call = new Call();
        Object advised;
        try {
            advised = KotlinDefaults.invoke(proxy, method, arguments);
        } catch (Exception e) {
            Throwable failure = call.failure;
            // a fallback cannot write in a transaction that the method's SQL has aborted
            throw failure != null && isAborted(e) && !isAborted(failure) ? handled(failure) : e;
        }
        if (advised instanceof HandlerResult chosen && chosen.kind() != HandlerResult.Kind.COMPLETED) {
            return advised;
        }
        Throwable hidden = call.failure;
        if (hidden != null) {
            throw handled(hidden);
        }
        return call.hasRun && method.getReturnType() == HandlerResult.class ? call.result : advised;
    }

    private Throwable handled(Throwable failure) {
        handledByAdvice = call.hasLeftThread ? null : failure;
        return failure;
    }

    private static boolean isAborted(Throwable failure) {
        return Causes.of(failure).filter(SQLException.class::isInstance).map(SQLException.class::cast).findFirst()
            .filter(sql -> "25P02".equals(sql.getSQLState())).isPresent();
    }

    /** Whether the next {@link #enter} throws an earlier exception again. */
    boolean isReplaying() {
        return call.replayed < replays.size();
    }

    private @Nullable Object successOf(Class<?> type) {
        if (type == HandlerResult.class) {
            return HandlerResult.completed();
        }
        return call.result == null && type.isPrimitive() && type != void.class ? Array.get(Array.newInstance(type, 1), 0) : call.result;
    }

    /** Runs between the innermost advice and the method. */
    @Nullable Object enter(MethodInvocation invocation) throws Throwable {
        if (!Thread.currentThread().equals(thread)) {
            IllegalStateException outside = new IllegalStateException("advice calls the listener " + invocation.getMethod().getName()
                + " in another thread, where it would run outside the transaction of its ack");
            call.hasLeftThread = true;
            call.failure = outside;
            throw outside;
        }
        if (isReplaying()) {
            throw replays.get(call.replayed++);
        }
        if (call.hasRun) {
            // a success makes the advice stop retrying; invoke still reports the outcome of the real call
            return successOf(invocation.getMethod().getReturnType());
        }
        call.hasRun = true;
        call.isRunning = true;
        try {
            call.result = invocation.proceed();
            return call.result;
        } catch (Throwable e) {
            call.failure = e;
            throw e;
        } finally {
            call.isRunning = false;
        }
    }
}
