package dev.lockstep.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.ShortPayaraSuite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.TestSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.suite.api.Select;

class SuiteMembersTest {
    private final List<String> suites = SuiteMembers.SUITES.stream().map(Class::getName).toList();
    private final List<String> members = SuiteMembers.SUITES.stream().flatMap(SuiteMembers::of).toList();

    @Test
    void leavesEachTestOfAMemberInARunExactlyOnce() {
        List<String> chosen = tests(false, members);

        assertFalse(chosen.isEmpty());
        assertEquals(chosen, tests(true, Stream.concat(suites.stream(), members.stream()).toList()));
    }

    /** Otherwise a renamed test would be noticed only at the end of CI. */
    @Test
    void theSuiteForPayaraFindsEachTestThatItNames() {
        String found = tests(false, List.of(ShortPayaraSuite.class.getName())).toString();

        assertEquals(List.of(), Stream.of(ShortPayaraSuite.class.getAnnotation(Select.class).value())
            .filter(selector -> !found.contains("'" + selector.replaceAll("^.*[:#]|\\(.*", "") + "'")).toList());
    }

    /** No command would run it otherwise. */
    @Test
    void eachClassForTheReleaseHasItsTag() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("src/test/java"))) {
            List<Path> classes = files.filter(file -> file.toString().endsWith("BeforeRelease.java")).toList();

            assertFalse(classes.isEmpty());
            for (Path file : classes) {
                assertTrue(Files.readAllLines(file).contains("@Tag(\"release\")"), file::toString);
            }
        }
    }

    private static List<String> tests(boolean suitesRun, List<String> classes) {
        TestPlan plan = LauncherFactory.create().discover(LauncherDiscoveryRequestBuilder.request().filters(new SuiteMembers(suitesRun))
            .selectors(classes.stream().map(DiscoverySelectors::selectClass).toList()).build());
        return plan.getRoots().stream().flatMap(root -> plan.getDescendants(root).stream()).flatMap(test -> test.getSource().stream())
            .filter(MethodSource.class::isInstance).map(TestSource::toString).sorted().toList();
    }
}
