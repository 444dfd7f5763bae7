package dev.lockstep.testing;

import dev.lockstep.DeadlinesSuite;
import dev.lockstep.DedicatedServersIT;
import dev.lockstep.FaultyCommitsIT;
import dev.lockstep.KillableServerIT;
import dev.lockstep.OtherInstallationsIT;
import dev.lockstep.SpecialArchivesIT;
import dev.lockstep.SpringStarterIT;
import dev.lockstep.platform.TokensAndCellsIT;
import dev.lockstep.worker.AllScriptedIT;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.suite.api.SelectClasses;

/**
 * Keeps the classes of suites from running a second time by themselves. Maven deals classes out to its JVMs, but a suite stays in one, so
 * its server starts once. A run of chosen classes has no suites.
 */
public final class SuiteMembers implements PostDiscoveryFilter {
    static final List<Class<?>> SUITES = List.of(KillableServerIT.class, TokensAndCellsIT.class, AllScriptedIT.class,
        SpringStarterIT.class, OtherInstallationsIT.class, FaultyCommitsIT.class, DedicatedServersIT.class, SpecialArchivesIT.class,
        DeadlinesSuite.class);

    private final Set<String> members;

    public SuiteMembers() {
        this("**/*IT.java".equals(System.getProperty("test.includes")) && System.getProperty("it.test") == null);
    }

    SuiteMembers(boolean suitesRun) {
        members = suitesRun ? SUITES.stream().flatMap(SuiteMembers::of).collect(Collectors.toSet()) : Set.of();
    }

    static Stream<String> of(Class<?> suite) {
        SelectClasses selected = suite.getAnnotation(SelectClasses.class);
        return Stream.concat(Stream.of(selected.names()), Stream.of(selected.value()).map(Class::getName));
    }

    /** The id of a test begins with its engine, and goes on with its suite or else its class. */
    @Override
    public FilterResult apply(TestDescriptor test) {
        List<UniqueId.Segment> id = test.getUniqueId().getSegments();
        return FilterResult.includedIf(id.size() < 2 || !members.contains(id.get(1).getValue()));
    }
}
