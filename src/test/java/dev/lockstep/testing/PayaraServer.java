package dev.lockstep.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;

/** The Payara Server that Arquillian deploys to: a new domain, prepared as docs/payara.md says. It ends with this JVM. */
public final class PayaraServer {
    private static final String DOMAIN = "lockstep";
    private static final List<String> OTHER_PORTS = List.of("http.ssl.port", "orb.listener.port", "orb.ssl.port", "orb.mutualauth.port",
        "domain.jmxPort", "jms.port", "osgi.shell.telnet.port", "java.debugger.port");
    /** For the commands and the server: without the compiler that pays only for a server that runs for long. */
    private static final String SHORT_RUN = "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC";
    private static boolean started;

    private final Path home = Path.of(System.getProperty("test.payara.home"));
    private final Path domains = Path.of(System.getProperty("test.build.directory"), "domains");
    private final Path scripts = Path.of(System.getProperty("test.project.directory"), "server-config", "payara");

    /** Starts it at the first call, if the build tests on Payara Server. */
    static synchronized void startIfTested() {
        if (!started && System.getProperty("test.payara.home") != null) {
            started = true;
            new PayaraServer().start();
        }
    }

    private void start() {
        Folders.delete(domains);
        String ports = OTHER_PORTS.stream().map(name -> name + "=" + FreePorts.next()).collect(Collectors.joining(":"));
        asadmin("create-domain", "--nopassword", "--domaindir", domains.toString(), "--adminport", System.getProperty("test.management.port"),
            "--instanceport", System.getProperty("test.http.port"), "--domainproperties", ports, DOMAIN);
        Folders.copy(Path.of(System.getProperty("test.payara.libraries")), domains.resolve(DOMAIN).resolve("lib"));
        Runtime.getRuntime().addShutdownHook(new Thread(() -> ofDomain("stop-domain", "--kill")));
        ofDomain("start-domain", "--prebootcommandfile", scripts.resolve("server.asadmin").toString());
        asadmin("multimode", "--file", scripts.resolve("database.asadmin").toString());
    }

    /** Makes Lockstep the default provider of Jakarta Messaging. */
    public void installJms() {
        Programs.assertSucceeds("env", "JAVA_TOOL_OPTIONS=" + SHORT_RUN, scripts.resolve("install-jms"), home, "--default", "--port",
            System.getProperty("test.management.port"));
    }

    /** Gives Lockstep's pool one more JNDI name. */
    public void nameThePool(String jndiName) {
        asadmin("create-jdbc-resource", "--connectionpoolid", "LockstepPool", jndiName);
    }

    /** Kills the server without a chance to clean up. */
    public void kill9() {
        try {
            long pid = Long.parseLong(Files.readString(domains.resolve(DOMAIN).resolve("config").resolve("pid")).strip());
            ProcessHandle server = ProcessHandle.of(pid).orElseThrow();
            server.destroyForcibly();
            Awaitility.await().until(() -> server.info().command().isEmpty());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Starts it after that. */
    public void startAgain() {
        ofDomain("start-domain");
    }

    private void ofDomain(String command, String... options) {
        List<String> words = new ArrayList<>(List.of(command, "--domaindir", domains.toString()));
        words.addAll(List.of(options));
        words.add(DOMAIN);
        asadmin(words.toArray(String[]::new));
    }

    private void asadmin(String... words) {
        List<String> command = new ArrayList<>(List.of("sh", home.resolve("bin").resolve("asadmin").toString(), "--port",
            System.getProperty("test.management.port")));
        command.addAll(List.of(words));
        Path log = domains.resolveSibling("asadmin.log");
        try {
            ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(Redirect.appendTo(log.toFile()));
            builder.environment().put("JAVA_TOOL_OPTIONS", SHORT_RUN);
            if (builder.start().waitFor() != 0) {
                throw new AssertionError(String.join(" ", words) + " failed:\n" + Files.readString(log));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
