package dev.lockstep.worker.spi;

/** Where a new group starts to read its queue. */
public enum Subscribe {
    /** At the first stored message, unless the operator has set {@code lockstep.default-subscription-mode}. */
    DEFAULT,
    /** At the first stored message. */
    ALL,
    /** At the first message after the group's registration, which happens when its handler starts. */
    NEW
}
