package dev.lockstep.consumer;

/** The cases of one subject. */
public interface Cases {
    /** The consumers under test. */
    Variants variants();
}
