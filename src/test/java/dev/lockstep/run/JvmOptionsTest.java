package dev.lockstep.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.platform.configuration.Setting;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The user's options win over those of the launcher and the scripts. A real JVM says what it has made of both. */
class JvmOptionsTest {
    private static final long MEGABYTE = 1024 * 1024;
    private static final String JAVA_BIN = System.getProperty("java.home") + "/bin";

    @TempDir
    private Path home;

    /** The script passes on the first two of the JVM's variables as SERVER_TOOL_OPTIONS. The JVM reads them itself after `mvn -Prun`. */
    @ParameterizedTest
    @CsvSource({"SERVER_TOOL_OPTIONS, -Dother=1, 64, 1024", "SERVER_TOOL_OPTIONS, -Xmx4g, 64, 4096", "JAVA_TOOL_OPTIONS, -Xmx4g, 64, 4096",
        "JDK_JAVA_OPTIONS, -XX:MaxHeapSize=512m, 64, 512", "SERVER_TOOL_OPTIONS, -Xms256m, 256, 1024",
        "SERVER_TOOL_OPTIONS, -Xms1024M, 1024, 1024", "SERVER_TOOL_OPTIONS, -Xms2g, 2048, 2048", "_JAVA_OPTIONS, -Xms2g, 2048, 2048",
        "SERVER_TOOL_OPTIONS, -Xmx32m, 32, 32", "SERVER_TOOL_OPTIONS, -XX:MaxRAM=8g, 64, 2048",
        "SERVER_TOOL_OPTIONS, -XX:MaxRAM=4g -XX:MaxRAMPercentage=75, 64, 3072",
        "SERVER_LAST_OPTIONS, -XX:MaxRAM=4g -XX:MaxRAMPercentage=75 -XX:InitialRAMPercentage=25, 1024, 3072"})
    void theUsersSizesOfTheHeapWin(String variable, String options, long initial, long limit) throws Exception {
        String flags = flagsOfServer(Map.of(variable, options));

        assertHas(flags, "InitialHeapSize=" + initial * MEGABYTE + " ", "MaxHeapSize=" + limit * MEGABYTE + " ", "+ExitOnOutOfMemoryError");
    }

    @ParameterizedTest
    @CsvSource({"-XX:MaxRAM=5g, 3072", "-XX:MaxRAM=4g -XX:MaxRAMPercentage=75, 3072", "-Xmx2g, 2048"})
    void theyWinInTheImageToo(String options, long limit) throws Exception {
        assertHas(flagsOfServer(Map.of("SERVER_TOOL_OPTIONS", options, "JBOSS_JAVA_SIZING", "-XX:MaxRAMPercentage=60")),
            "MaxHeapSize=" + limit * MEGABYTE + " ");
    }

    @ParameterizedTest
    @CsvSource({"@, -Xms2g", "-XX:VMOptionsFile=, -XX:MaxRAM=4g -XX:MaxRAMPercentage=50", "-XX:Flags=, MaxHeapSize=2g"})
    void theyWinInAFile(String prefix, String options) throws Exception {
        Path file = Files.writeString(home.resolve("options"), options + "\n");

        assertHas(flagsOfServer(Map.of("SERVER_TOOL_OPTIONS", prefix + file)), "MaxHeapSize=" + 2048 * MEGABYTE + " ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"SERVER_TOOL_OPTIONS", "JAVA_TOOL_OPTIONS"})
    void otherOptionsWinToo(String variable) throws Exception {
        assertHas(flagsOfServer(Map.of(variable, "-XX:-ExitOnOutOfMemoryError -Djava.awt.headless=false -Djava.io.tmpdir=" + home)),
            "-XX:-ExitOnOutOfMemoryError", "java.awt.headless=false", "java.io.tmpdir=" + home + "\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"JDK_JAVA_OPTIONS", "_JAVA_OPTIONS", "SERVER_LAST_OPTIONS"})
    void theLauncherSeesTheOptionsInEachVariable(String variable) {
        ServerCommand command = new ServerCommand(
            Map.of(variable, "-Dlockstep.port=7 -Xmx2g", "JAVA_OPTS", "-XX:+ExitOnOutOfMemoryError"), List.of());

        assertEquals(7, command.settings().number(Setting.PORT));
        assertFalse(command.sizingWarning().isPresent());
    }

    /** Without a database in its settings, the command ends before it connects. */
    @Test
    void theServersOptionsDoNotBreakTheJvmsOfTheLauncher() throws Exception {
        writeJar(home.resolve("launcher/classes.jar"));
        Files.copy(Path.of("server-config/environment.sh"), Files.createDirectories(home.resolve("bin")).resolve("environment.sh"));

        assertHas(run(Map.of("_JAVA_OPTIONS", "-Xms1g -XX:+UseG1GC"), installed("lockstep"), "migrate"), "starts no PostgreSQL");
    }

    @ParameterizedTest
    @CsvSource({"-Dother=1, MaxHeapSize=268435456, +UseSerialGC, TieredStopAtLevel=1",
        "-Xmx1g -XX:+UseG1GC -XX:TieredStopAtLevel=2, MaxHeapSize=1073741824, +UseG1GC, TieredStopAtLevel=2"})
    void theUsersOptionsWinInAMove(String options, String heap, String collector, String compiler) throws Exception {
        writeJar(home.resolve("launcher/classes.jar"));

        assertHas(run(Map.of("JDK_JAVA_OPTIONS", options + " -XX:+PrintCommandLineFlags"), installed("move-database"), "--help")
            .replaceAll("NOTE: Picked up.*", ""), heap, collector, compiler);
    }

    @ParameterizedTest
    @ValueSource(strings = {"JAVA_OPTS", "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"})
    void systemPropertiesWinOnPayaraMicro(String variable) throws Exception {
        assertHas(runPayara(Map.of(variable, "-Dlockstep.pool.max=96 -Dlockstep.port=7 -Dlockstep.pg.host=db", "LOCKSTEP_POOL_MAX", "48")),
            "\nlockstep.pool.max=96\n", "--port 7 ", "LOCKSTEP_PG_URL=jdbc:postgresql://db:5432/postgres\n");
    }

    @ParameterizedTest
    @CsvSource({"LOCKSTEP_POOL_MAX, 48, 48", "JAVA_OPTS, -Dlockstep.pool.maximum=5, 32"})
    void withoutThePropertyThePoolOfPayaraMicroHasItsUsualSize(String variable, String value, int size) throws Exception {
        assertHas(runPayara(Map.of(variable, value)), "\nlockstep.pool.max=" + size + "\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"lockstep", "move-database", "install-into-wildfly"})
    void anOlderOrMissingJavaIsNamedAsTheCause(String name) throws Exception {
        String script = installed(name);
        Files.createFile(home.resolve("bin/jboss-cli.sh"));
        String refusal = "Lockstep needs Java 25 or newer, on the PATH or in JAVA_HOME\n";

        assertEquals(refusal, run(Map.of("JAVA_HOME", home.toString()), script, home.toString()));

        assertTrue(Files.writeString(home.resolve("bin/java"), "#!/bin/sh\necho openjdk 21.0.9+25\n").toFile().setExecutable(true));
        assertEquals(refusal, run(Map.of("JAVA_HOME", home.toString()), script, home.toString()));
    }

    private String runPayara(Map<String, String> variables) throws Exception {
        writeJar(home.resolve("server/payara-micro.jar"));
        return run(variables, "env", "PAYARA_DIRECTORY=" + home, "sh", "server-config/payara/lockstep");
    }

    private String installed(String script) throws IOException {
        Path copy = Files.copy(Path.of("src/run/bin", script), Files.createDirectories(home.resolve("bin")).resolve(script));
        assertTrue(copy.toFile().setExecutable(true));
        return copy.toString();
    }

    private String flagsOfServer(Map<String, String> variables) throws Exception {
        writeJar(home.resolve("jboss-modules.jar"));
        Files.copy(Path.of("server-config/environment.sh"), Files.createDirectories(home.resolve("bin")).resolve("environment.sh"));
        ProcessBuilder server = new ServerCommand(variables, List.of()).build(home, home);
        server.command().add(server.command().indexOf("-jar"), "-XX:+PrintCommandLineFlags");
        return output(server).replaceAll("Picked up.*", "");
    }

    private static String run(Map<String, String> variables, String... command) throws Exception {
        ProcessBuilder script = new ProcessBuilder(command);
        script.environment().clear();
        script.environment().put("PATH", JAVA_BIN + ":" + System.getenv("PATH"));
        script.environment().putAll(variables);
        return output(script);
    }

    private static String output(ProcessBuilder command) throws Exception {
        Process process = command.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        return output;
    }

    /** Writes a jar that runs {@link Report} with the class path of the tests. */
    private static void writeJar(Path file) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(Attributes.Name.MAIN_CLASS, Report.class.getName());
        manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH,
            Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(entry -> Path.of(entry).toUri().toString()).collect(Collectors.joining(" ")));
        Files.createDirectories(file.getParent());
        new JarOutputStream(Files.newOutputStream(file), manifest).close();
    }

    private static void assertHas(String text, String... parts) {
        Stream.of(parts).forEach(part -> assertTrue(text.contains(part), () -> part + " is missing in " + text));
    }

    /** Stands in for a server, and prints what it was started with. */
    public static final class Report {
        private Report() {
        }

        public static void main(String[] arguments) {
            System.out.println(String.join(" ", arguments));
            Stream.of("java.awt.headless", "java.io.tmpdir", "lockstep.pool.max")
                .forEach(name -> System.out.println(name + "=" + System.getProperty(name)));
            System.out.println("LOCKSTEP_PG_URL=" + System.getenv("LOCKSTEP_PG_URL"));
        }
    }
}
