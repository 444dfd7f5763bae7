package dev.lockstep.install;

import static dev.lockstep.install.Finding.Level.BROKEN;
import static dev.lockstep.install.Finding.Level.WARNING;
import static dev.lockstep.install.RecordedServer.assertGoesOn;
import static dev.lockstep.install.RecordedServer.assertSays;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.jboss.dmr.ModelNode;
import org.junit.jupiter.api.Test;

class ProofTest {
    private static final Proof RUNNING = shop("OK");

    @Test
    void namesADeploymentThatHasFailedOrIsGone() {
        assertEquals(List.of(), RUNNING.since(RUNNING, true));
        assertSays(shop("FAILED").since(RUNNING, true), BROKEN, "shop.war does not run");
        assertSays(new Proof(Map.of(), Map.of(), List.of()).since(RUNNING, true), BROKEN, "shop.war is no longer deployed");
    }

    @Test
    void excusesAnEarlierFailureOnlyIfAsked() {
        assertSays(shop("FAILED").since(shop("FAILED"), true), WARNING, "That was so before");
        assertSays(shop("FAILED").since(shop("FAILED"), false), BROKEN, "shop.war does not run");
        Proof lockstep = new Proof(Map.of("lockstep.war", "FAILED"), Map.of(), List.of());
        assertSays(lockstep.since(lockstep, true), BROKEN, "lockstep.war does not run");
    }

    @Test
    void readsTheErrorsOfTheStart() {
        Model error = Model.root(ModelNode.fromString("""
            {"failed-operation" => {"operation" => "add", "address" => [("subsystem" => "naming"), ("binding" => "java:/JmsXA")]},
             "failure-description" => "DuplicateServiceException"}"""));
        Proof broken = Proof.of(List.of(), List.of(error), List.of());

        assertSays(broken.since(RUNNING, true), BROKEN, "/subsystem=naming/binding=\"java:/JmsXA\" failed at the start: Duplicate");
        assertGoesOn(broken.since(broken, true));
    }

    @Test
    void forgetsTheErrorOfADeploymentThatHasBeenReplaced() {
        Proof replaced = new Proof(Map.of("shop.war", "OK"), Map.of("/deployment=shop.war", "old"), List.of());

        assertEquals(List.of(), replaced.since(RUNNING, false));
    }

    @Test
    void neverExcusesABeanThatCannotStart() {
        Proof idle = new Proof(Map.of(), Map.of(), List.of("cannot_start the bean Mail cannot start"));

        assertSays(idle.since(idle, true), BROKEN, "BROKEN   the bean Mail cannot start");
    }

    private static Proof shop(String status) {
        return new Proof(Map.of("shop.war", status), Map.of(), List.of());
    }
}
