package dev.lockstep;

import org.junit.platform.suite.api.IncludeClassNamePatterns;
import org.junit.platform.suite.api.Select;
import org.junit.platform.suite.api.Suite;

/** What CI runs on one Payara Server. All classes share one deployment of Lockstep. */
@Suite
@IncludeClassNamePatterns(".*")
@Select({
    // first, because its deployment also serves the tests that run outside the server
    "class:dev.lockstep.step.JavaCallerIT",
    "class:dev.lockstep.http.HttpCasesIT",
    "class:dev.lockstep.peak.PeakLoadIT",
    "class:dev.lockstep.host.WebApplicationsOnPayara",
    "method:dev.lockstep.step.CallerEntitiesIT#commitOrRollBackWithTheStep",
    "method:dev.lockstep.worker.setup.InjectionIT#theInjectedLockstepJoinsTheTransaction",
    "method:dev.lockstep.worker.setup.ApplicationStartIT#theHandlersOfABeanWaitForAListener",
    "method:dev.lockstep.worker.setup.NewVersionsIT#aModuleNameKeepsTheOwnerAndThePause",
    "method:dev.lockstep.consumer.HandlerConsumersIT#aFailureIsUndoneAndRetriedUpToTheLimit",
    "method:dev.lockstep.consumer.HandlerConsumersIT#anAbortEndsOneJobAndItsNeighboursCommitOnce",
    "method:dev.lockstep.consumer.HandlerConsumersIT#aFailedListCountsAgainstNoMessage",
    "method:dev.lockstep.consumer.HandlerConsumersIT#aListThatFailsAtItsCommitCountsAgainstNoMessage",
    "method:dev.lockstep.consumer.ConsumerTimeoutsIT#aTimeoutRaisesTheStopSignalAndTheResultDoesNotCount",
    "method:dev.lockstep.consumer.ConsumerTimeoutsIT#aHandlerLearnsThatItsInterruptedTransactionHasRolledBack",
    "method:dev.lockstep.jms.MessagingOnPayara#runsMessageDrivenBeans",
    "method:dev.lockstep.jms.MessagingOnPayara#aFailureCountsUnlessTheApplicationIsStopping",
    "method:dev.lockstep.programs.server.ServerProgramsOnPayara#aSampleOfGeneratedProgramsObeysTheRule",
    "method:dev.lockstep.programs.server.ServerProgramsOnPayara#aTransactionalMethodThatAnEjbCallsHasItsOwnOutcome",
    "method:dev.lockstep.programs.server.ServerProgramsOnPayara#anObserverBeforeCompletionMayUseAnEntityManagerThatHasJoinedEarlier",
    "method:dev.lockstep.programs.server.ServerProgramsOnPayara#anObserverAfterTheCommitLeavesOpenConnectionsAlone",
    "method:dev.lockstep.programs.server.ServerProgramsOnPayara#theRowsOfACallbackDuringTheCommitBelongToItsTransaction",
    "method:dev.lockstep.programs.server.ServerProgramsOnPayara#aTransactionInAfterCompletionLeavesTheCallersAlone",
    "method:dev.lockstep.programs.server.ServerProgramsOnPayara#aConnectionThatHasOtherWorkStaysOutside",
    "method:dev.lockstep.programs.server.ServerProgramsOnPayara#aConnectionThatIsClosedDuringBeginStaysOutside",
    "method:dev.lockstep.programs.server.ServerProgramsOnPayara#aConnectionThatAnotherRequestHasTakenOverStaysOutside",
    "method:dev.lockstep.programs.server.ServerProgramsOnPayara#aConnectionThatIsClosedInAnotherTransactionStaysInItsOwn",
    "method:dev.lockstep.programs.server.ServerProgramsOnPayara#aNewConnectionThatIsClosedInAnotherTransactionStaysInItsOwn",
    "method:dev.lockstep.programs.server.ServerProgramsOnPayara#aConnectionThatPayaraIsGivingToAnotherRequestStaysOutside",
    "method:dev.lockstep.programs.server.ServerProgramsOnPayara#aConnectionWithXaMayBeClosedInAnotherTransaction",
    "method:dev.lockstep.programs.server.ServerProgramsOnPayara#aConnectionStaysInATransactionThatTheApplicationSuspends",
    "method:dev.lockstep.programs.server.ServerProgramsOnPayara#aConnectionWithXaThatAnotherRequestHasTakenOverStaysOutside",
    "method:dev.lockstep.programs.server.ServerProgramsOnPayara#aConnectionWithXaStillJoinsAfterItHasBeenShared",
    "method:dev.lockstep.programs.server.ServerProgramsOnPayara#aConnectionDoesNotReturnToThePoolWhileItIsEnlisted",
    "method:dev.lockstep.programs.server.ServerProgramsOnPayara#theConnectionOfAManagedTaskStaysOutside",
    "method:dev.lockstep.programs.server.ServerProgramsOnPayara#aReaderThatHasJoinedCanStillCommit",
    "method:dev.lockstep.programs.server.ServerProgramsOnPayara#aSecondConnectionStaysInItsTransactionThroughACall",
})
public class ShortPayaraSuite {
}
