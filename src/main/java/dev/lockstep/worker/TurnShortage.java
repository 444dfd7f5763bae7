package dev.lockstep.worker;

import dev.lockstep.internal.SlotTurns;
import org.jspecify.annotations.NullMarked;

/** Says that the bean of a queue has waited long for a turn, and who holds the turns. */
@NullMarked
public record TurnShortage(String queue, String text) {
    static TurnShortage of(SlotTurns.LongWait wait) {
        return new TurnShortage(wait.queue(), "The bean " + wait.bean() + " has waited for a turn for " + wait.waited().toSeconds()
            + " seconds. The turns are held by " + wait.holders()
            + ". Give what they wait for a timeout, give the waiting bean a maxSession, or raise LOCKSTEP_POOL_MAX");
    }
}
