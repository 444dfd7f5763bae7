package dev.lockstep.consumer;

/** Adds what a message-driven bean cannot do. */
public interface FullContract extends
    ConsumerContract,
    ListCases,
    SnoozeCases,
    StopSignalCases {
}
