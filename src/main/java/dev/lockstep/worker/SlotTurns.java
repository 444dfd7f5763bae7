package dev.lockstep.worker;

import dev.lockstep.internal.PrefetchPolicy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Limits how many slots work at once. The beans form a line, and one whose turn begins or ends goes to its end. A third of the turns is
 * kept for beans that hold none. No thread waits for a turn.
 */
@NullMarked
final class SlotTurns {
    static final int UNLIMITED = Integer.MAX_VALUE;
    /** A bean that has had no turn for so long is reported. */
    static final Duration LONG_WAIT = Duration.ofSeconds(10);

    private final LongSupplier nanoTime;
    private final Set<Bean> line = new LinkedHashSet<>();
    private final Set<Bean> holders = new LinkedHashSet<>();
    private int limit = UNLIMITED;
    private int taken;
    /** Read after each message, so it needs no lock. */
    private volatile boolean isCrowded;

    SlotTurns(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Running turns go on, also beyond a lower limit. */
    void setLimit(int most) {
        change(() -> limit = most);
    }

    Bean newBean(String name, String queue) {
        return new Bean(name, queue);
    }

    /** Names the holders of the turns, if a bean has waited long without any. */
    synchronized Optional<TurnShortage> shortage() {
        long now = nanoTime.getAsLong();
        return line.stream().filter(bean -> bean.held == 0 && now - bean.waitsSince >= LONG_WAIT.toNanos()).findFirst()
            .map(bean -> new TurnShortage(bean.queue, "The bean " + bean.name + " has waited for a turn for "
                + Duration.ofNanos(now - bean.waitsSince).toSeconds() + " seconds. The turns are held by "
                + holders.stream().sorted(Comparator.comparingInt(holder -> -holder.held))
                    .map(holder -> holder.name + " (" + holder.held + ")").collect(Collectors.joining(", "))
                + ". Give what they wait for a timeout, give the waiting bean a maxSession, or raise LOCKSTEP_POOL_MAX"));
    }

    private void change(Runnable change) {
        List<Turn> beginning = new ArrayList<>();
        synchronized (this) {
            change.run();
            for (Optional<Turn> next = next(); next.isPresent(); next = next()) {
                next.get().take();
                beginning.add(next.get());
            }
            isCrowded = !line.isEmpty() || taken > limit;
        }
        beginning.forEach(turn -> turn.begin.run());
    }

    private Optional<Turn> next() {
        return line.stream().filter(bean -> taken < (bean.held == 0 ? limit : limit - limit / 3)).findFirst()
            .map(bean -> bean.waiting.iterator().next());
    }

    /** The slots of one bean. They get their turns in the order of asking. */
    final class Bean {
        private final String name;
        private final String queue;
        private final Set<Turn> waiting = new LinkedHashSet<>();
        private int held;
        private long waitsSince;

        private Bean(String name, String queue) {
            this.name = name;
            this.queue = queue;
        }

        /** @param begin runs once, on the thread that makes room for the turn. It must be short, and must not throw */
        Turn newTurn(Runnable begin) {
            return new Turn(this, begin);
        }

        private void count(int turns) {
            held += turns;
            taken += turns;
            if (held > 0) {
                holders.add(this);
            } else {
                holders.remove(this);
            }
            line.remove(this);
            joinLine();
        }

        private void joinLine() {
            if (!waiting.isEmpty() && line.add(this)) {
                waitsSince = nanoTime.getAsLong();
            }
        }
    }

    /** One turn of a slot. Its holder must end it. */
    final class Turn {
        private final Bean bean;
        private final Runnable begin;
        private volatile boolean isTaken;
        private volatile long takenAt;

        private Turn(Bean bean, Runnable begin) {
            this.bean = bean;
            this.begin = begin;
        }

        /** Joins the line. The turn may begin before this returns. */
        void ask() {
            change(() -> {
                bean.waiting.add(this);
                bean.joinLine();
            });
        }

        /** Begins a waiting turn at once, beyond the limit. It is for a slot that only has to stop. */
        void skipLine() {
            synchronized (SlotTurns.this) {
                if (!bean.waiting.contains(this)) {
                    return;
                }
                take();
            }
            begin.run();
        }

        private void take() {
            takenAt = nanoTime.getAsLong();
            isTaken = true;
            bean.waiting.remove(this);
            bean.count(1);
        }

        /** Whether its slot may take another message. While others wait, a turn lasts for a time slice. */
        boolean mayGoOn() {
            return isTaken && (!isCrowded || nanoTime.getAsLong() - takenAt < PrefetchPolicy.TIME_SLICE.toNanos());
        }

        /** Does nothing unless the turn has begun and has not ended. */
        void end() {
            change(() -> {
                if (isTaken) {
                    isTaken = false;
                    bean.count(-1);
                }
            });
        }
    }
}
