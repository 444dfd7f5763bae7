package dev.lockstep.programs.server;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.programs.server.app.Entry;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** On each server, the rows and messages of a transaction are all stored, or none. */
interface ProgramCases {
    long FIRST_SEED = Long.getLong("programs.seed", 0);
    int SAMPLE = ProgramsArchive.ON_PAYARA ? 40 : 60;
    String EARLY_CONNECTION = "connection { user_transaction { twins { held apply } throw } }";

    Application application();

    @Test
    default void aSampleOfGeneratedProgramsObeysTheRule() {
        application().assertObey(Generator.programs(FIRST_SEED, SAMPLE));
    }

    @Test
    @Tag("release")
    default void theOtherGeneratedProgramsObeyTheRule() {
        application().assertObey(Generator.programs(FIRST_SEED + SAMPLE, Integer.getInteger("programs.count", 1000) - SAMPLE));
    }

    @Test
    default void aConnectionThatIsOpenBeforeBeginRollsBack() {
        application().assertObey(List.of(Program.of(Entry.SERVLET, EARLY_CONNECTION), Program.of(Entry.REGULAR_HANDLER, EARLY_CONNECTION),
            Program.of(Entry.MESSAGE_DRIVEN_BEAN, "ejb_bean_managed { " + EARLY_CONNECTION + " }"),
            Program.of(Entry.SERVLET, """
                connection {
                    user_transaction { twins { held jms } }
                    try { user_transaction { twins { held apply_at_commit } throw } }
                    twins { held apply }
                }""")));
    }

    @Test
    default void aConnectionWithoutAutocommitJoinsIfItHasOnlyRead() {
        application().assertObey(Stream.of("", "throw").map("manual_connection { user_transaction { twins { held apply } %s } }"::formatted)
            .flatMap(text -> Stream.of(Program.of(Entry.SERVLET, text), Program.of(Entry.REGULAR_HANDLER, text))).toList());
    }

    /** For a servlet on Payara, each open connection joins. */
    private static Stream<Program> whereLockstepChooses(String text) {
        return (ProgramsArchive.ON_PAYARA ? Stream.of(Entry.REGULAR_HANDLER) : Stream.of(Entry.SERVLET, Entry.REGULAR_HANDLER))
            .map(entry -> Program.of(entry, text));
    }

    @Test
    default void aConnectionThatHasOtherWorkStaysOutside() {
        application().assertObey(Stream.of("read_only_connection", "cursor", "own_transaction", "begin_in_sql", "advisory_lock", "snapshot",
                "local_role")
            .flatMap(other -> Stream.of("", "throw").map((other + " { user_transaction { twins { jdbc apply } %s } }")::formatted))
            .flatMap(ProgramCases::whereLockstepChooses).toList());
    }

    /** The inner transaction gets the closed connection from the pool. */
    @Test
    default void aConnectionThatIsClosedDuringBeginStaysOutside() {
        String text = "closed_during_begin { user_transaction { twins { jdbc apply } ejb_requires_new { twins { jdbc apply } } %s } }";
        Stream.of("", "throw").map(text::formatted)
            .flatMap(ProgramCases::whereLockstepChooses).map(program -> application().run(List.of(program)).get(0)).forEach(outcome -> {
                assertStored(outcome.committed(), outcome.committed(), outcome);
                assertEquals("", outcome.refusals());
            });
    }

    /** Returns the program for a servlet, a handler and an EJB, each of which may begin a transaction. */
    static Stream<Program> inEachComponent(String text) {
        return Stream.of(Program.of(Entry.SERVLET, text), Program.of(Entry.REGULAR_HANDLER, text),
            Program.of(Entry.SERVLET, "ejb_bean_managed { " + text + " }"));
    }

    /** These programs take many connections, and expect to find a certain one among them. */
    default void assertEachObeysAlone(Stream<Program> programs) {
        assertAll(programs.map(program -> () -> application().assertObey(List.of(program))));
    }

    @Test
    default void aConnectionThatAnotherRequestHasTakenOverStaysOutside() {
        assertEachObeysAlone(Stream.of("", "throw").flatMap(end -> Stream.of("after_hand_over { twins { jdbc apply } %s }".formatted(end),
            "closed_by_ejb { user_transaction { twins { jdbc apply } %s } }".formatted(end))).flatMap(ProgramCases::inEachComponent));
    }

    @Test
    default void aConnectionThatIsClosedInAnotherTransactionStaysInItsOwn() {
        assertEachObeysAlone(Stream.of("ejb_requires_new { close }", "requires_new { twins { jdbc apply } close }",
                "in_thread { ejb_requires_new { close twins { jdbc apply } rollback_only } }")
            .map("twins { held apply_at_commit } %s others_roll_back twins { jdbc apply_at_commit }"::formatted)
            .flatMap(body -> Stream.concat(inEachComponent("connection { user_transaction { " + body + " } }"),
                Stream.of(Program.of(Entry.HANDLER, "connection { " + body + " }"),
                    Program.of(Entry.MESSAGE_DRIVEN_BEAN, "connection { " + body + " }"),
                    Program.of(Entry.SERVLET, "required { connection { " + body + " } }"),
                    Program.of(Entry.SERVLET, "ejb_required { connection { " + body + " } }")))));
    }

    @Test
    default void theConnectionOfAManagedTaskStaysOutside() {
        application().assertObey(Stream.of("", "throw").map("beside_task { twins { jdbc apply } %s }"::formatted)
            .flatMap(ProgramCases::inEachComponent).toList());
    }

    @Test
    default void aWriterJoinsInsteadOfAReaderThatHasFetchedItsLastRows() {
        application().assertObey(Stream.of("", "throw")
            .map("last_fetch { connection { user_transaction { twins { held apply } %s } } }"::formatted)
            .flatMap(ProgramCases::whereLockstepChooses).toList());
    }

    @Test
    default void aReaderThatHasJoinedCanStillCommit() {
        application().assertObey(Stream.of("", "throw").map("last_fetch { user_transaction { twins { jdbc apply } %s } }"::formatted)
            .flatMap(ProgramCases::whereLockstepChooses).toList());
    }

    @Test
    default void theOpenConnectionOfASuspendedTransactionStaysInIt() {
        application().assertObey(Stream.of("apply", "apply_at_commit", "jms").flatMap(message -> Stream.of(
            "required { connection { twins { held apply } not_supported { user_transaction { twins { jdbc %s } } } } throw }",
            "required { connection { try { not_supported { user_transaction { twins { jdbc %s } throw } } } twins { held apply } } }")
            .map(text -> Program.of(Entry.SERVLET, text.formatted(message)))).toList());
    }

    @Test
    default void aConnectionStaysInATransactionThatTheApplicationSuspends() {
        assertEachObeysAlone(Stream.of("twins { jdbc apply } } } twins { held apply_at_commit } throw",
                "twins { jdbc apply } rollback_only } } twins { held apply_at_commit }", "close twins { jdbc apply } } } others_roll_back")
            .map("user_transaction { connection { twins { held apply_at_commit } suspended { user_transaction { %s } }"::formatted)
            .flatMap(ProgramCases::inEachComponent));
    }

    @Test
    default void aTransactionInsideASuspendedOneHasItsOwnOutcome() {
        application().assertObey(Stream.of("jdbc", "hibernate flush").flatMap(row -> Stream.of(
            "required { twins { %s apply } not_supported { user_transaction { twins { jdbc apply } } } throw }".formatted(row),
            "required { twins { %s apply } try { not_supported { user_transaction { twins { jdbc apply } throw } } } }".formatted(row)))
            .map(text -> Program.of(Entry.SERVLET, text)).toList());
    }

    @Test
    default void aTransactionalMethodThatAnEjbCallsHasItsOwnOutcome() {
        application().assertObey(Stream.of("try { requires_new { twins { jdbc apply } throw } }",
            "connection { twins { held jms } requires_new { twins { jdbc apply } } } throw",
            "ejb_not_supported { required { twins { jdbc jms } throw } }")
            .map(text -> Program.of(Entry.MESSAGE_DRIVEN_BEAN, text)).toList());
    }

    @Test
    default void theRowsOfACallbackDuringTheCommitBelongToItsTransaction() {
        application().assertObey(Stream.of("before_completion", "synchronization", "hibernate_listener", "eclipselink_listener")
            .flatMap(callback -> Stream.of("", "rollback_only").map((callback + " { twins { jdbc apply } %s }")::formatted))
            .flatMap(ProgramCases::inEachTransaction).toList());
    }

    @Test
    default void aTransactionInAfterCompletionLeavesTheCallersAlone() {
        application().assertObey(Stream.of("requires_new", "ejb_requires_new", "ejb_requires_new requires_new")
            .map("twins { jdbc jms } after_completion { %s { twins { jdbc apply } } }"::formatted)
            .flatMap(ProgramCases::inEachTransaction).toList());
    }

    @Test
    default void aSecondConnectionStaysInItsTransactionThroughACall() {
        application().assertObey(Stream.of("ejb_required { twins { held apply } }", "ejb_requires_new { twins { jdbc apply } }",
                "ejb_not_supported", "requires_new { twins { jdbc apply } }")
            .map("connection { %s twins { held apply } } rollback_only"::formatted)
            .flatMap(second -> Stream.of("connection { " + second + " }", "twins { eclipselink flush apply_at_commit } " + second))
            .flatMap(ProgramCases::inEachTransaction).toList());
    }

    private static Stream<Program> inEachTransaction(String text) {
        return Stream.concat(Stream.of(Program.of(Entry.MESSAGE_DRIVEN_BEAN, text), Program.of(Entry.HANDLER, text)),
            Stream.of("user_transaction { %s }", "required { %s }", "ejb_required { %s }", "required { ejb_requires_new { %s } }",
                "ejb_required { connection { ejb_requires_new { %s } twins { held apply } } twins { jdbc apply } throw }",
                "connection { required { %s } user_transaction { twins { held apply } } }",
                "connection { user_transaction { %s } user_transaction { twins { held apply } } }")
                .map(outer -> Program.of(Entry.SERVLET, outer.formatted(text))));
    }

    @Test
    default void anObserverBeforeCompletionMayUseAnEntityManagerThatHasJoinedEarlier() {
        application().assertObey(Stream.of("hibernate", "eclipselink")
            .map("twins { %1$s apply } before_completion { twins { %1$s apply } }"::formatted)
            .flatMap(text -> Stream.of(Program.of(Entry.MESSAGE_DRIVEN_BEAN, text), Program.of(Entry.HANDLER, text),
                Program.of(Entry.SERVLET, "required { " + text + " }"))).toList());
    }

    @Test
    default void anObserverAfterTheCommitLeavesOpenConnectionsAlone() {
        application().assertObey(List.of(Program.of(Entry.SERVLET, """
                connection {
                    user_transaction { after_success { ejb_requires_new { twins { jdbc apply } } } }
                    user_transaction { twins { held apply } }
                }"""),
            Program.of(Entry.REGULAR_HANDLER,
                "connection { required { ejb_requires_new { after_success { requires_new } } twins { jdbc jms } throw } }")));
    }

    @Test
    default void overlappingCallsOfATransactionalBeanLeaveTheUserTransactionAllowed() {
        application().assertObey(Stream.of("required { required { twins { jdbc apply } } } user_transaction { twins { jdbc apply } }",
            "user_transaction { twins { jdbc apply } }").map(text -> Program.of(Entry.REGULAR_HANDLER, text)).toList());
    }

    @Test
    default void aLeakedConnectionIsKeptFromLaterCalls() {
        application().assertObey(List.of(Program.of(Entry.REGULAR_HANDLER, "leak leak"), Program.of(Entry.HANDLER, "leak"),
            Program.of(Entry.MESSAGE_DRIVEN_BEAN, "leak throw")));
        assertConsumersGoOn();
        application().closeLeaked();
        assertConsumersGoOn();
    }

    /** On WildFly, another thread ends the transaction, and closes the connection of EclipseLink. */
    @Test
    default void aTimeoutStoresNothingAndSparesLaterCalls() {
        application().assertObey(Stream.of("hibernate", "eclipselink").flatMap(provider -> Stream.of(
            Program.of(Entry.BRIEF_HANDLER, "twins { " + provider + " flush apply } hang"),
            Program.of(Entry.REGULAR_HANDLER, "brief_transaction { twins { " + provider + " flush apply } hang }"))).toList());
        assertConsumersGoOn();
    }

    default void assertConsumersGoOn() {
        application().assertObey(Stream.of("twins { jdbc apply }", "twins { hibernate jms } throw", "twins { eclipselink apply_at_commit }")
            .flatMap(text -> Stream.of(Program.of(Entry.HANDLER, text), Program.of(Entry.MESSAGE_DRIVEN_BEAN, text),
                Program.of(Entry.REGULAR_HANDLER, "user_transaction { " + text + " }"))).toList());
    }

    default Outcome inServlet(String text) {
        return application().run(List.of(Program.of(Entry.SERVLET, text))).get(0);
    }

    default void assertStored(List<Integer> rows, List<Integer> messages, Outcome outcome) {
        assertEquals(List.of(rows, messages), List.of(outcome.rows(), outcome.messages()), outcome::toString);
    }
}
