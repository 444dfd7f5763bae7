package dev.lockstep.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.testing.ShortRun;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.testing.Tier;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A program that has found a difference between two releases. It prints what it observes in lines that begin with "= ". */
record TrialProgram(String name, Path expected) {
    private static final Path EXPECTED = Release.sourcesOf(Release.TRIAL).resolve("expected");
    private static final Set<String> WITH_PROVIDED =
        Set.of("MapperWithUnnamedModule", "PooledClientAcknowledge", "SpringHibernatePostCommit", "SpringJpaInEvent");

    /** CI leaves out the programs of earlier trials, whose output is in the subfolder {@code earlier}. */
    static List<TrialProgram> tested() throws IOException {
        try (Stream<Path> files = Files.walk(EXPECTED, Tier.repeats() ? 2 : 1)) {
            return files.filter(Files::isRegularFile).sorted()
                .map(file -> new TrialProgram(file.toFile().getName().replace(".txt", ""), file)).toList();
        }
    }

    boolean needsProvidedLibraries() {
        return WITH_PROVIDED.contains(name);
    }

    void assertPrintsWhatIsExpected(String classPath, URI server, TestDatabase database) throws IOException, InterruptedException {
        Path log = Path.of(System.getProperty("test.build.directory"), "trial-" + name + ".log");
        ProcessBuilder builder = new ProcessBuilder(System.getProperty("java.home") + "/bin/java", "-Xmx256m", "-cp", classPath,
            "-Dlockstep.url=" + server, "-Dspring.datasource.url=" + database.url(), "-Dspring.datasource.username=postgres",
            "-Dspring.datasource.password=" + database.password(), "trial." + name);
        builder.environment().put("JAVA_TOOL_OPTIONS", ShortRun.LINE);
        Process process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
        try {
            assertTrue(process.waitFor(3, TimeUnit.MINUTES), "still running; see " + log);
        } finally {
            process.destroyForcibly().waitFor();
        }
        String output = Files.readString(log);
        assertEquals(0, process.exitValue(), output);
        assertEquals(Files.readAllLines(expected), output.lines().filter(line -> line.startsWith("= ")).toList(), "see " + log);
    }

    @Override
    public String toString() {
        return name;
    }
}
