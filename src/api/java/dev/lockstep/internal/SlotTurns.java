package dev.lockstep.internal;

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
 * kept for beans that hold none. No thread waits here. A bean is a message-driven bean in the server, or a listener of Spring.
 */
@NullMarked
public final class SlotTurns {
    public static final int UNLIMITED = Integer.MAX_VALUE;
    /** A bean that has had no turn for so long is reported. */
    public static final Duration LONG_WAIT = Duration.ofSeconds(10);

    /** A bean that waits, and the {@link #holders} at that time. */
    public record LongWait(String bean, String queue, Duration waited, String holders) {
    }

    private final LongSupplier nanoTime;
    private final Set<Bean> line = new LinkedHashSet<>();
    private final Set<Bean> holders = new LinkedHashSet<>();
    private int limit = UNLIMITED;
    private int kept;
    private int taken;
    /** Read after each message, so it needs no lock. */
    private volatile boolean isCrowded;

    public SlotTurns(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Running turns go on, also beyond a lower limit. */
    public void setLimit(int most) {
        setLimit(most, most);
    }

    /** The same, but it keeps at most so many turns for beans that hold none, because there are no more of them. */
    public void setLimit(int most, int mostKept) {
        change(() -> {
            limit = most;
            kept = Math.min(most / 3, mostKept);
        });
    }

    public Bean newBean(String name, String queue) {
        return new Bean(name, queue);
    }

    /** Empty unless a bean has waited long without any turn. */
    public synchronized Optional<LongWait> longWait() {
        long now = nanoTime.getAsLong();
        return line.stream().filter(bean -> bean.held == 0 && now - bean.waitsSince >= LONG_WAIT.toNanos()).findFirst()
            .map(bean -> new LongWait(bean.name, bean.queue, Duration.ofNanos(now - bean.waitsSince), holders()));
    }

    /** Names the beans that hold turns, and how many, beginning with the most. */
    public synchronized String holders() {
        return holders.stream().sorted(Comparator.comparingInt(holder -> -holder.held))
            .map(holder -> holder.name + " (" + holder.held + ")").collect(Collectors.joining(", "));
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
        return line.stream().filter(bean -> taken < (bean.held == 0 ? limit : limit - kept)).findFirst()
            .map(bean -> bean.waiting.iterator().next());
    }

    /** The slots of one bean. They get their turns in the order of asking. */
    public final class Bean {
        private final String name;
        private final String queue;
        private final Set<Turn> waiting = new LinkedHashSet<>();
        private int held;
        private long waitsSince;

        private Bean(String name, String queue) {
            this.name = name;
            this.queue = queue;
        }

        public String name() {
            return name;
        }

        /**
         * Returns a turn that has not asked yet.
         *
         * @param begin runs once, on the thread that makes room for the turn. It must be short, and must not throw
         */
        public Turn newTurn(Runnable begin) {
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
    public final class Turn {
        private final Bean bean;
        private final Runnable begin;
        private volatile boolean isTaken;
        private volatile long takenAt;

        private Turn(Bean bean, Runnable begin) {
            this.bean = bean;
            this.begin = begin;
        }

        /** Joins the line. The turn may begin before this returns. */
        public void ask() {
            change(() -> {
                bean.waiting.add(this);
                bean.joinLine();
            });
        }

        /** Begins a waiting turn at once, beyond the limit. It is for a slot that only has to stop. */
        public void skipLine() {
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
        public boolean mayGoOn() {
            return isTaken && (!isCrowded || nanoTime.getAsLong() - takenAt < PrefetchPolicy.TIME_SLICE.toNanos());
        }

        /** Leaves the line, or ends the turn if it has begun. */
        public void cancel() {
            synchronized (SlotTurns.this) {
                if (bean.waiting.remove(this) && bean.waiting.isEmpty()) {
                    line.remove(bean);
                }
            }
            end();
        }

        /** Does nothing unless the turn has begun and has not ended. */
        public void end() {
            change(() -> {
                if (isTaken) {
                    isTaken = false;
                    bean.count(-1);
                }
            });
        }
    }
}
