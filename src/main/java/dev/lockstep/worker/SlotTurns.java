package dev.lockstep.worker;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Limits how many slots work at once. Turns go in the order of asking, and no thread waits for one. */
@NullMarked
final class SlotTurns {
    static final int UNLIMITED = Integer.MAX_VALUE;

    private final Set<Turn> waiting = new LinkedHashSet<>();
    private int limit = UNLIMITED;
    private int taken;
    /** Read after each message, so it needs no lock. */
    private volatile boolean isCrowded;

    /** Running turns go on, also beyond a lower limit. */
    void setLimit(int most) {
        change(() -> limit = most);
    }

    /** @param begin runs once, on the thread that makes room for the turn. It must be short, and must not throw */
    Turn newTurn(Runnable begin) {
        return new Turn(begin);
    }

    private void change(Runnable change) {
        List<Turn> beginning = new ArrayList<>();
        synchronized (this) {
            change.run();
            for (Iterator<Turn> line = waiting.iterator(); taken < limit && line.hasNext(); line.remove()) {
                Turn next = line.next();
                next.take();
                beginning.add(next);
            }
            isCrowded = !waiting.isEmpty() || taken > limit;
        }
        beginning.forEach(turn -> turn.begin.run());
    }

    /** One turn of a slot. Its holder must end it. */
    final class Turn {
        private final Runnable begin;
        private volatile boolean isTaken;

        private Turn(Runnable begin) {
            this.begin = begin;
        }

        /** Joins the line. The turn may begin before this returns. */
        void ask() {
            change(() -> waiting.add(this));
        }

        /** Begins a waiting turn at once, beyond the limit. It is for a slot that only has to stop. */
        void skipLine() {
            synchronized (SlotTurns.this) {
                if (!waiting.remove(this)) {
                    return;
                }
                take();
            }
            begin.run();
        }

        private void take() {
            isTaken = true;
            taken++;
        }

        /** Whether its slot would get the next turn at once, and so need not end this one after a message. */
        boolean mayGoOn() {
            return isTaken && !isCrowded;
        }

        /** Does nothing unless the turn has begun and has not ended. */
        void end() {
            change(() -> {
                if (isTaken) {
                    isTaken = false;
                    taken--;
                }
            });
        }
    }
}
