package dev.lockstep.worker;

import org.jspecify.annotations.NullMarked;

/** Says that the bean of a queue has waited long for a turn, and who holds the turns. */
@NullMarked
public record TurnShortage(String queue, String text) {
}
