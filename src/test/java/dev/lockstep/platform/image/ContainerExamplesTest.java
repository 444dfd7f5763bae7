package dev.lockstep.platform.image;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** The text of the Dockerfile and of the manual's examples for containers, which no test can run. */
@NullMarked
class ContainerExamplesTest {
    private static final String MANUAL = "docs/install.md";
    private static final String COMPOSE = "server-config/compose.yaml";
    private static final String JOB = "server-config/kubernetes-migrate.yaml";

    /** Their class path needs more than the 1,024 open files that some builders allow. */
    @Test
    void theImageIsBuiltWithoutTheTests() throws IOException {
        assertHas(first("Dockerfile", "RUN (mvn .*)"), "-pl src/build -am");
    }

    @Test
    void dockerRunHasTheLimitsOfTheComposeFile() throws IOException {
        assertHas(first(MANUAL, "(?s)(docker run .*?)```"), "-p " + first(COMPOSE, "ports: ..([\\d.:]+)"),
            "--memory " + first(COMPOSE, "mem_limit: (\\w+)"), "--stop-timeout " + first(COMPOSE, "stop_grace_period: (\\d+)"));
    }

    @Test
    void theExamplesWithoutTokensSaySoAndPublishOnLoopbackOnly() throws IOException {
        assertHas(first(MANUAL, "(?s)(docker run .*?)```"), "-e JWT_ENABLED=false", "-p 127.0.0.1:");
        assertEquals("\"false\"", first(COMPOSE, "(?m)^ +JWT_ENABLED: (.*)"));
        all(COMPOSE, "ports: (.*)").forEach(ports -> assertTrue(ports.matches("\\[\"127\\.0\\.0\\.1:[^,]*"), ports));
    }

    @Test
    void aNewVolumeGetsTheSearchPathOfTheManual() throws IOException {
        assertEquals(first("docs/production.md", "(?s)(create schema shop .*?)```"),
            first(COMPOSE, "content: \\|\\n((?: {6}.*\\n)+)").replace("      ", ""));
        assertHas(first(COMPOSE, "configs: (.*)"), "target: /docker-entrypoint-initdb.d/");
    }

    @Test
    void anApplicationIsCopiedToWhereTheImageDeploysIt() throws IOException {
        assertEquals(first("Dockerfile", "(?s).*WORKDIR (\\S+)") + "/standalone/deployments/", first(MANUAL, "COPY .*\\.war (\\S+)"));
    }

    @Test
    void theJobRunsOnceAndKeepsItsLog() throws IOException {
        assertHas(job(), "backoffLimit: 0", "restartPolicy: Never", "enableServiceLinks: false");
        assertFalse(job().contains("ttlSecondsAfterFinished"));
    }

    @Test
    void theJobIsAsRestrictedAsTheNodes() throws IOException {
        List<String> contexts = all("server-config/kubernetes.yaml", "(?m)^(( +)securityContext:\\n(?:\\2 .*\\n)+)");

        assertEquals(2, contexts.size());
        assertHas(job(), contexts.toArray(String[]::new));
    }

    /** A namespace with a quota refuses a pod that lacks one of the figures. */
    @Test
    void theJobDeclaresTheResourcesThatTheNodesDeclare() throws IOException {
        String resources = "(?m)^( +resources:\\n.*\\n.*\\n)";

        assertEquals(first("server-config/kubernetes.yaml", resources).replaceAll(": [^{,}]+", ""),
            first(JOB, resources).replaceAll(": [^{,}]+", ""));
    }

    private static String job() throws IOException {
        return first(JOB, "(?s)(kind: Job.*)");
    }

    private static void assertHas(String text, String... parts) {
        assertTrue(Stream.of(parts).allMatch(text::contains), () -> text + " needs " + List.of(parts));
    }

    private static String first(String file, String pattern) throws IOException {
        return all(file, pattern).stream().findFirst().orElseThrow(() -> new AssertionError(file + " has no " + pattern));
    }

    private static List<String> all(String file, String pattern) throws IOException {
        return Pattern.compile(pattern).matcher(Files.readString(Path.of(file))).results().map(found -> found.group(1)).toList();
    }
}
