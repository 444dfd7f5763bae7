package dev.lockstep.consumer;

/** What every consumer promises, with or without prefetching and lists. A test class supplies the {@link Driver}s. */
public interface ConsumerContract extends
    AbortCases,
    AttemptCases,
    BackoffCases,
    CallbackCases,
    EndingCases,
    OrderCases,
    OutageCases,
    OutcomeCases,
    StopCases,
    TransactionCases {
}
