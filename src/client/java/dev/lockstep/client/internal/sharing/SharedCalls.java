package dev.lockstep.client.internal.sharing;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Gathers acks or steps into calls. One call is being filled while others are under way, and a {@link Pace} says when it starts. */
@NullMarked
public final class SharedCalls<M extends SharedCalls.Member> {
    /** What a thread adds to a call. */
    public interface Member {
        long characters();

        Thread thread();

        /** What it counts among the outstanding members. */
        default int permits() {
            return 1;
        }

        /** How long its job took, in nanoseconds; 0 if that is unknown. */
        long jobTime();

        /** Whether two calls of such members take almost twice as long as one call with all of them. */
        boolean prefersOneCall();
    }

    /** Its methods are called under the lock. Times are in nanoseconds. */
    public interface Pace {
        boolean isFull(Call<?> call);

        /** Returns how much longer the call must wait. With 0 or less, it starts now. */
        long waitOf(Call<?> call, int callsUnderWay, int membersUnderWay, long sinceLastStart);

        default void noteEnd(Call<?> call, long took) {
        }
    }

    /** The lock guards a call until it starts. Afterwards it does not change. */
    public static final class Call<M extends Member> {
        public final List<M> members = new ArrayList<>();
        final long firstJoinedAt = System.nanoTime();
        long lastJoinedAt;
        long characters;
        private int permits;
        private final M first;
        private long startedAt;

        private Call(M first) {
            this.first = first;
        }

        public boolean beginsWith(M member) {
            return first.equals(member);
        }
    }

    private final Lock lock = new ReentrantLock();
    private final Condition isDue = lock.newCondition();
    private final Condition hasFewer = lock.newCondition();
    private final Pace pace;
    private final Semaphore room;
    /** The calls under way, and the one that is being filled. */
    private final List<Call<M>> calls = new ArrayList<>();
    private @Nullable Call<M> next;
    private int members;
    private long lastStart = System.nanoTime() - TimeUnit.MINUTES.toNanos(1);

    /** @param room each member holds some of its permits until its call ends */
    public SharedCalls(Pace pace, Semaphore room) {
        this.pace = pace;
        this.room = room;
    }

    /**
     * Waits for room, and adds a member to the next call.
     *
     * @param onNewCall must ensure that a thread calls {@link #awaitStart} and {@link #end}. If it throws, nothing is added
     */
    public Call<M> join(M member, java.util.function.Consumer<Call<M>> onNewCall) throws InterruptedException {
        long characters = member.characters();
        // an interrupted thread may join too, unless it would have to wait
        if (!room.tryAcquire(member.permits())) {
            room.acquire(member.permits());
        }
        boolean hasJoined = false;
        lock.lock();
        try {
            Call<M> call = next == null ? new Call<>(member) : next;
            call.members.add(member);
            if (next == null) {
                onNewCall.accept(call);
                calls.add(call);
                next = call;
            }
            members++;
            hasJoined = true;
            call.characters += characters;
            call.permits += member.permits();
            call.lastJoinedAt = System.nanoTime();
            if (pace.isFull(call) || !call.beginsWith(member) && waitOf(call) <= 0) {
                start(call);
            }
            return call;
        } finally {
            lock.unlock();
            if (!hasJoined) {
                room.release(member.permits());
            }
        }
    }

    private long waitOf(Call<M> call) {
        return call.equals(next) ? pace.waitOf(call, calls.size() - 1, members - call.members.size(), System.nanoTime() - lastStart) : 0;
    }

    private void start(Call<M> call) {
        if (call.equals(next)) {
            next = null;
            lastStart = System.nanoTime();
            call.startedAt = lastStart;
            isDue.signalAll();
        }
    }

    /** When this returns or throws, the call takes no more members. */
    public void awaitStart(Call<M> call) {
        lock.lock();
        try {
            for (long wait = waitOf(call); wait > 0; wait = waitOf(call)) {
                isDue.awaitNanos(wait);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            start(call);
            lock.unlock();
        }
    }

    public void end(Call<M> call) {
        lock.lock();
        try {
            if (calls.remove(call)) {
                members -= call.members.size();
                room.release(call.permits);
            }
            pace.noteEnd(call, System.nanoTime() - call.startedAt);
            isDue.signalAll();
            hasFewer.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Starts the next call at once. */
    public void flush() {
        lock.lock();
        try {
            Optional.ofNullable(next).ifPresent(this::start);
        } finally {
            lock.unlock();
        }
    }

    /** Whether the first member of any call matches. */
    public boolean anyCallBeginsWith(Predicate<M> wanted) {
        lock.lock();
        try {
            return calls.stream().anyMatch(call -> wanted.test(call.first));
        } finally {
            lock.unlock();
        }
    }

    public List<M> members() {
        lock.lock();
        try {
            return calls.stream().flatMap(call -> call.members.stream()).toList();
        } finally {
            lock.unlock();
        }
    }

    /** Waits up to {@code nanos} for all calls to end, and returns whether they have. */
    public boolean awaitNone(long nanos) throws InterruptedException {
        lock.lock();
        try {
            for (long left = nanos; members > 0 && left > 0;) {
                left = hasFewer.awaitNanos(left);
            }
            return members == 0;
        } finally {
            lock.unlock();
        }
    }
}
