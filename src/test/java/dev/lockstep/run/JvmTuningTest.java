package dev.lockstep.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JvmTuningTest {
    private static final String ON_REQUEST = "always [madvise] never\n";

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"-Xmx8g", "-Duser.timezone=UTC", "-XX:+UseParallelGC", "-Dmail=a@b", "-Dnote=-XX:InlineSmallCode", "-server"})
    void keepsAllOptionsBesideAnUnrelatedOne(String option) throws IOException {
        assertEquals(List.of(), leftOut(withHugePages(ON_REQUEST), option));
    }

    @ParameterizedTest
    @ValueSource(strings = {"-XX:-UseTransparentHugePages", "-XX:+UseLargePages", "-XX:-UseLargePages", "-XX:+UseZGC",
        "-XX:ProfiledCodeHeapSize=125m", "-XX:+SegmentedCodeCache"})
    void leavesTheChoiceOfPagesToTheUser(String option) throws IOException {
        assertEquals(List.of(JvmTuning.HUGE_PAGES), leftOut(withHugePages(ON_REQUEST), option));
    }

    @Test
    void asksForNoHugePagesWhereTheKernelHasNone() throws IOException {
        assertEquals(List.of(JvmTuning.HUGE_PAGES), leftOut(withHugePages("always madvise [never]\n")));
        assertEquals(List.of(JvmTuning.HUGE_PAGES), leftOut(new JvmTuning(flag -> true, folder.resolve("missing"))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"@options", "-XX:VMOptionsFile=options", "-XX:Flags=.hotspotrc", "-client", "-XXaltjvm=dcevm"})
    void addsNothingToASetupThatItCannotSee(String option) throws IOException {
        assertEquals(JvmTuning.OPTIONS, leftOut(withHugePages(ON_REQUEST), option));
    }

    @Test
    void addsOnlyWhatTheJvmKnows() {
        assertEquals(JvmTuning.OPTIONS, leftOut(new JvmTuning(flag -> false, folder)));
        assertFalse(JvmTuning.isFlagOfThisJvm("NoSuchFlag"));
        assertTrue(JvmTuning.isFlagOfThisJvm("MaxHeapSize"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"-XX:+UseG1GC", "-XX:+UseSerialGC", "-XX:+UseParallelGC", "-XX:+UseZGC", "-Xint", "-XX:-TieredCompilation",
        "-XX:TieredStopAtLevel=1", "-XX:MaxMetaspaceSize=32m", "-XX:ReservedCodeCacheSize=16m", "-Xmx16m"})
    void theJvmStartsAsItDoesWithoutTheTuning(String option) throws Exception {
        assertEquals(start(List.of(), option), start(JvmTuning.ofThisJvm().optionsBeside(List.of(option)), option));
    }

    @ParameterizedTest
    @ValueSource(strings = {"docs/scaling.md", "src/test/pom.xml"})
    void theManualAndTheBenchmarksPeersHaveTheSameOptions(String file) throws IOException {
        assertTrue(Files.readString(Path.of(file)).contains(String.join(" ", JvmTuning.OPTIONS)));
    }

    /** Returns the output without the times of its log, and the exit status. */
    private static String start(List<String> tuning, String option) throws Exception {
        List<String> line = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xmx64m"));
        line.addAll(tuning);
        line.addAll(List.of("-XX:-UsePerfData", option, "-version"));
        Process java = new ProcessBuilder(line).redirectErrorStream(true).start();
        return java.inputReader().lines().map(text -> text.replaceFirst("^\\[.*?]", "")).toList() + " " + java.waitFor();
    }

    private JvmTuning withHugePages(String mode) throws IOException {
        return new JvmTuning(flag -> true, Files.writeString(folder.resolve("enabled"), mode));
    }

    private static List<String> leftOut(JvmTuning tuning, String... usersOptions) {
        List<String> added = tuning.optionsBeside(List.of(usersOptions));
        return JvmTuning.OPTIONS.stream().filter(option -> !added.contains(option)).toList();
    }
}
