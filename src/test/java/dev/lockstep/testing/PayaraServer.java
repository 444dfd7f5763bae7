package dev.lockstep.testing;

import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.io.UncheckedIOException;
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
    private static final int BROKER_PORT = FreePorts.next();
    private static boolean started;
    private static boolean hasJms;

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
        keepToThisMachine();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> ofDomain("stop-domain", "--kill")));
        ofDomain("start-domain");
        run(scripts.resolve("server.asadmin"));
        run(scripts.resolve("database.asadmin"));
        asadmin("create-system-properties", "lockstep.encryption-key=" + ServerProcess.KEY);
        restart();
    }

    /** Runs commands of asadmin, one in each line, and returns their output. */
    public String run(String commands) throws IOException {
        // multimode ignores a line without an end
        return run(Files.writeString(domains.resolveSibling("commands.asadmin"), commands + "\n"));
    }

    private String run(Path script) {
        // the status of multimode is that of its last command
        String output = asadmin("multimode", "--file", script.toString());
        assertFalse(output.contains(" failed."), output);
        return output;
    }

    public void restart() {
        ofDomain("restart-domain");
    }

    /** Changes the size of the pool, which takes a restart. A second run of the script must keep it. */
    public void resizePool(int connections) {
        asadmin("create-system-properties", "lockstep.pool.max=" + connections);
        run(scripts.resolve("server.asadmin"));
        restart();
    }

    /** A new domain would listen on all addresses, look for a cluster, and report to its maker. */
    private void keepToThisMachine() {
        Path file = domains.resolve(DOMAIN).resolve("config").resolve("domain.xml");
        String grid = "<hazelcast-config-specific-configuration";
        // Payara would add its broker and the default factory at the start, with a host that stands for all addresses
        String broker = "<jms-service type='EMBEDDED' default-jms-host='default_JMS_host'>"
            + "<jms-host name='default_JMS_host' host='127.0.0.1' port='" + BROKER_PORT + "'/></jms-service>";
        String factory = """
            <connector-connection-pool name='OpenMQ' resource-adapter-name='jmsra'
                connection-definition-name='jakarta.jms.ConnectionFactory'/>
            <connector-resource jndi-name='jms/__defaultConnectionFactory' pool-name='OpenMQ' object-type='system-all-req'/>""";
        try {
            Files.writeString(file, Files.readString(file).replace("0.0.0.0", "127.0.0.1")
                .replaceAll("<network-listener (?![^>]*address=)", "$0address=\"127.0.0.1\" ")
                .replaceAll("(?s)<jms-service .*?</jms-service>", "")
                .replace("</resources>", factory + "</resources>")
                .replace("</server>", "<resource-ref ref='jms/__defaultConnectionFactory'/></server>")
                .replace(grid, broker + "<phone-home-runtime-configuration enabled=\"false\"/>" + grid + " enabled=\"false\""));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Makes Lockstep the default provider of Jakarta Messaging, unless an earlier test has. An update would need a restart. */
    public void installJms() {
        if (!hasJms) {
            runInstallJms("--default");
        }
    }

    /** The host and the port of its OpenMQ. */
    public String brokerAddress() {
        return "localhost:" + BROKER_PORT;
    }

    /** Returns what the script prints. */
    public String runInstallJms(String... options) {
        List<Object> command = new ArrayList<>(List.of("env", "JAVA_TOOL_OPTIONS=" + ShortRun.LINE, scripts.resolve("install-jms"), home));
        command.addAll(List.of(options));
        command.addAll(List.of("--port", System.getProperty("test.management.port")));
        hasJms = true;
        return Programs.assertSucceeds(command.toArray());
    }

    /** Deploys an application without naming it, unlike Arquillian. */
    public void deploy(Path archive) {
        asadmin("deploy", archive.toString());
    }

    public void undeploy(String application) {
        asadmin("undeploy", application);
    }

    /** Gives Lockstep's pool one more JNDI name. */
    public void nameThePool(String jndiName) {
        asadmin("create-jdbc-resource", "--connectionpoolid", "LockstepPool", jndiName);
    }

    public ProcessHandle process() throws IOException {
        return ProcessHandle.of(Long.parseLong(Files.readString(domains.resolve(DOMAIN).resolve("config/pid")).strip())).orElseThrow();
    }

    /** The port of the timer service's H2 database, which notes it in its lock file. */
    public String portOfTimers() throws IOException {
        return Files.readString(domains.resolve(DOMAIN).resolve("lib/databases/ejbtimer.lock.db"))
            .replaceFirst("(?s).*server=\\S*:(\\d+).*", "$1");
    }

    /** Kills the server without a chance to clean up. */
    public void kill9() {
        try {
            ProcessHandle server = process();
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

    private String asadmin(String... words) {
        List<String> command = new ArrayList<>(List.of("sh", home.resolve("bin").resolve("asadmin").toString(), "--port",
            System.getProperty("test.management.port")));
        command.addAll(List.of(words));
        Path log = domains.resolveSibling("asadmin.log");
        try {
            ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
            builder.environment().put("JAVA_TOOL_OPTIONS", ShortRun.LINE);
            if (builder.start().waitFor() != 0) {
                throw new AssertionError(String.join(" ", words) + " failed:\n" + Files.readString(log));
            }
            return Files.readString(log);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
