package dev.lockstep.platform.image;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.sun.net.httpserver.HttpServer;
import dev.lockstep.testing.FreePorts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code bin/healthcheck} makes of a node's answers. {@link DerivedImageIT} runs it against a server. */
@NullMarked
class HealthcheckTest {
    private final HttpServer node = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    private final String port = Integer.toString(node.getAddress().getPort());
    private final Map<String, String> settings = new HashMap<>(Map.of("LOCKSTEP_PORT", port, "LOCKSTEP_MANAGEMENT_PORT", port));
    private final Path bin;

    HealthcheckTest(@TempDir Path bin) throws IOException {
        this.bin = bin;
        Files.copy(Path.of("server-config/image/healthcheck"), bin.resolve("healthcheck"));
        Files.copy(Path.of("server-config/environment.sh"), bin.resolve("environment.sh"));
        node.start();
    }

    @AfterEach
    void stop() {
        node.stop(0);
    }

    @ParameterizedTest
    @CsvSource({"200, 200, '', 0", "503, 200, '', 1", "200, 503, boot-errors schema, 1", "200, 503, schema, 1",
        "200, 503, boot-errors, 0", "503, 503, boot-errors, 1", "200, 503, '', 1", "200, 500, '', 1", "200, 401, '', 0", "200, 404, '', 0"})
    void needsBothHealthAndReadiness(int health, int readiness, String down, int exit) throws Exception {
        answer("/health", health, "{}");
        answer("/health/ready", readiness, checks(down));

        assertExit(exit);
    }

    @ParameterizedTest
    @CsvSource({"FAILED, 1", "STOPPED, 0"})
    void tellsAFailedApplicationFromADisabledOne(String state, int exit) throws Exception {
        answer("/health", 200, "{}");
        answer("/health/ready", 503, """
            {"status":"DOWN","checks":[{"name":"deployments-status","status":"DOWN","data":{"shop.war":"%s"}}]}""".formatted(state));

        assertExit(exit);
    }

    /** Only a boot error would tell that the listener for TLS has failed. */
    @ParameterizedTest
    @CsvSource({"200, '', 0", "503, boot-errors, 1", "401, '', 1"})
    void readinessAloneDecidesWithTls(int readiness, String down, int exit) throws Exception {
        settings.put("LOCKSTEP_TLS_KEY_STORE", "keys.p12");
        answer("/health/ready", readiness, checks(down));

        assertExit(exit);
    }

    /** A system property may have moved it. */
    @Test
    void doesWithoutTheManagementPort() throws Exception {
        answer("/health", 200, "{}");
        try (Socket notListening = new Socket()) {
            notListening.bind(new InetSocketAddress("127.0.0.1", 0));
            settings.put("LOCKSTEP_MANAGEMENT_PORT", Integer.toString(notListening.getLocalPort()));

            assertExit(0);
        }
    }

    @Test
    void doesNotGuessTheManagementPortOfOneNodeAmongSeveral() throws Exception {
        answer("/health", 200, "{}");
        settings.remove("LOCKSTEP_MANAGEMENT_PORT");

        assertFalse(assertExit(0).contains("/health/ready"));
    }

    /** The server on 127.0.0.1 is another node, which is unhealthy. */
    @ParameterizedTest
    @CsvSource({"LOCKSTEP_BIND_ADDRESS, 127.0.0.2", "LOCKSTEP_BIND_ADDRESS, '\"127.0.0.2\"'", "QUEEN_BIND_ADDR, 127.0.0.2",
        "LOCKSTEP_BIND_ADDRESS, [::ffff:127.0.0.2]", "JAVA_TOOL_OPTIONS, -Xmx2g -Dlockstep.bind-address=127.0.0.2 -Dother=1",
        "JAVA_OPTS, -Dlockstep.bind-address=127.0.0.1 \"-Dlockstep.bind-address=127.0.0.2\"", "LOCKSTEP_BIND_ADDRESS_FILE, address"})
    void asksTheAddressThatTheNodeIsBoundTo(String variable, String value) throws Exception {
        answer("/health", 503, "{}");
        answer("/health/ready", 200, checks(""));
        settings.put(variable, variable.endsWith("_FILE") ? Files.writeString(bin.resolve(value), "127.0.0.2\r\n").toString() : value);

        assertExitBeside("127.0.0.2", port, 200, 0);
    }

    @ParameterizedTest
    @CsvSource({"LOCKSTEP_MANAGEMENT_BIND_ADDRESS, 127.0.0.2", "JAVA_OPTS, -Djboss.bind.address.management=127.0.0.2"})
    void asksTheAddressOfTheManagementPort(String variable, String value) throws Exception {
        answer("/health", 200, "{}");
        settings.put(variable, value);

        assertExitBeside("127.0.0.2", port, 503, 1);
    }

    @ParameterizedTest
    @CsvSource({"0.0.0.0", "::", "[::]", "0:0:0:0:0:0:0:0"})
    void reachesANodeThatListensOnAllAddresses(String address) throws Exception {
        answer("/health", 200, "{}");
        settings.putAll(Map.of("LOCKSTEP_BIND_ADDRESS", address, "LOCKSTEP_MANAGEMENT_BIND_ADDRESS", address));

        assertExit(0);
    }

    @ParameterizedTest
    @CsvSource({"-Dlockstep.port=%1$d -Dlockstep.context-root=queues/", "-Djboss.socket.binding.port-offset=%2$d"})
    void findsAPortThatASystemPropertySets(String options) throws Exception {
        answer("/health", 503, "{}");
        answer("/health/ready", 200, checks(""));
        int other = FreePorts.next();
        settings.put("JAVA_TOOL_OPTIONS", options.formatted(other, other - Integer.parseInt(port)));

        assertExitBeside("127.0.0.1", Integer.toString(other), 200, 0);
    }

    private void assertExitBeside(String address, String otherPort, int status, int exit) throws Exception {
        HttpServer other = HttpServer.create(new InetSocketAddress(address, Integer.parseInt(otherPort)), 0);
        other.createContext("/", call -> {
            try (call) {
                call.sendResponseHeaders(call.getRequestURI().getPath().matches("(/queues)?/health(/ready)?") ? status : 404, -1);
            }
        });
        other.start();
        try {
            assertExit(exit);
        } finally {
            other.stop(0);
        }
    }

    private static String checks(String down) {
        List<String> failed = List.of(down.split(" ", -1));
        return Stream.of("boot-errors", "deployments-status", "schema")
            .map(name -> "{\"name\":\"%s\",\"status\":\"%s\"}".formatted(name, failed.contains(name) ? "DOWN" : "UP"))
            .collect(Collectors.joining(",", "{\"status\":\"" + (down.isEmpty() ? "UP" : "DOWN") + "\",\"checks\":[", "]}"));
    }

    private void answer(String path, int status, String body) {
        node.createContext(path, call -> {
            try (call) {
                call.sendResponseHeaders(status, body.length());
                call.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
            }
        });
    }

    /** Returns the trace of the script's commands. */
    private String assertExit(int expected) throws IOException, InterruptedException {
        ProcessBuilder command = new ProcessBuilder("bash", "-x", bin.resolve("healthcheck").toString()).redirectErrorStream(true);
        command.environment().keySet().retainAll(List.of("PATH"));
        command.environment().putAll(settings);
        Process script = command.start();
        String trace = new String(script.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(expected, script.waitFor(), trace);
        return trace;
    }
}
