package dev.lockstep.run;

import dev.lockstep.platform.StopNotice;
import dev.lockstep.platform.configuration.ResponseTimeout;
import dev.lockstep.platform.configuration.Setting;
import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.platform.database.LoginDriver;
import java.io.Console;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.wildfly.core.launcher.StandaloneCommandBuilder;

/** Makes the server's command line and environment of the settings. dedicated-server.cli reads the properties {@code launcher.…}. */
@NullMarked
final class ServerCommand {
    /** Enough for bodies of the maximum size, which are in memory several times. */
    private static final String SIZING = "-Xms64m -Xmx1g -XX:+ExitOnOutOfMemoryError";
    private static final Pattern HEAP_LIMIT = Pattern.compile("-Xmx|-XX:Max(HeapSize|RAM)");
    private static final Pattern OUT_OF_MEMORY = Pattern.compile("-XX:([+-](Exit|Crash))?OnOutOfMemoryError");
    /** The JVM reads these variables by itself: the first two before its command line, and the last after it. */
    private static final List<String> READ_BY_JVM = List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");
    /** WildFly's five minutes would cut the wait for the database, or a long migration, short. */
    private static final int START_SECONDS = 86_400;

    private final Map<String, String> environment;
    private final List<String> arguments;
    /** Those of the user's options that go on the command line. */
    private final List<String> passedOptions;
    private final List<String> allOptions;
    private final UserJvmOptions userOptions;
    private final Settings settings;
    private final int portOffset;
    private final List<String> options = new ArrayList<>(List.of(
        "-Djava.awt.headless=true",
        // as in WildFly's own start script
        "-Djdk.serialFilter=maxbytes=10485760;maxdepth=128;maxarray=100000;maxrefs=300000",
        "-Djboss.as.management.blocking.timeout=" + START_SECONDS,
        "-Dlauncher.start-timeout=" + START_SECONDS,
        "-Dlauncher.adapters=true",
        LoginModule.OPTION,
        // seconds for the calls that run when the server stops
        "-Dorg.wildfly.sigterm.suspend.timeout=30",
        "-Dorg.jboss.logmanager.nocolor=" + !hasTerminal()));

    /** @throws IllegalStateException if a setting is invalid */
    ServerCommand(Map<String, String> variables, List<String> arguments) {
        this.arguments = arguments;
        environment = SecretFiles.read(variables, warning -> System.err.println("[WARN] " + warning));
        variable("SERVER_LAST_OPTIONS").ifPresent(last -> environment.put("_JAVA_OPTIONS", last));
        passedOptions = optionsIn("SERVER_TOOL_OPTIONS", "JAVA_OPTS");
        List<String> given = optionsIn("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "SERVER_TOOL_OPTIONS", "JAVA_OPTS", "_JAVA_OPTIONS");
        userOptions = new UserJvmOptions(given);
        List<String> sizing = variable("JAVA_OPTS").isPresent() ? List.of() : userOptions.remainingDefaults(defaultSizing());
        allOptions = Stream.concat(sizing.stream(), given.stream()).toList();
        Map<String, String> values = new HashMap<>(environment);
        Stream.concat(allOptions.stream(), arguments.stream())
            .filter(option -> option.startsWith("-D") && option.contains("=")).map(option -> option.substring(2).split("=", 2))
            .forEach(property -> values.put(property[0], property[1]));
        settings = Settings.of(values, SecretFiles.names(variables));
        portOffset = Integer.parseInt(values.getOrDefault("jboss.socket.binding.port-offset", "0"));

        if (settings.flag(Setting.JVM_TUNING)) {
            options.addAll(JvmTuning.ofThisJvm().optionsBeside(allOptions));
        }
        // WildFly needs the first and zstd the second; the JVM would warn of both
        options.addAll(List.of("--sun-misc-unsafe-memory-access=allow", "--enable-native-access=ALL-UNNAMED"));
        set(Setting.PG_RESPONSE_TIMEOUT_S, ResponseTimeout.seconds(settings));
        if (settings.isGiven(Setting.ENCRYPTION_KEY) || settings.isGiven(Setting.DECRYPTION_KEYS)) {
            environment.put(LoginDriver.HIDES_ROWS, "true");
        }
        // the host becomes part of a URL
        if (settings.text(Setting.PG_HOST).matches("\\p{XDigit}*:\\p{XDigit}*:[\\p{XDigit}:.]*")) {
            set(Setting.PG_HOST, "[" + settings.text(Setting.PG_HOST) + "]");
        }
        if (settings.text(Setting.LOG_FORMAT).equals("json")) {
            options.addAll(List.of("-Dlauncher.text-log=OFF", "-Dlauncher.json-log=INFO"));
        }
        if (settings.isGiven(Setting.TLS_KEY_STORE) || settings.isGiven(Setting.TLS_PASSWORD)) {
            options.addAll(List.of("-Dlauncher.http=false", "-Dlauncher.https=true", "-Dlauncher.key-store=" + checkedKeyStore()));
        }
        options.addAll(sizing);
    }

    private Optional<String> variable(String name) {
        return Optional.ofNullable(environment.get(name)).filter(value -> !value.isBlank());
    }

    private List<String> optionsIn(String... variables) {
        return Stream.of(variables).flatMap(name -> UserJvmOptions.words(environment.getOrDefault(name, "")).stream()).toList();
    }

    private List<String> defaultSizing() {
        return UserJvmOptions.words(variable("JBOSS_JAVA_SIZING").orElse(SIZING));
    }

    /** Names the defaults that {@code JAVA_OPTS} drops without a substitute. It quotes none of the user's options, which may be secret. */
    Optional<String> sizingWarning() {
        List<String> lost = Stream.of(HEAP_LIMIT, OUT_OF_MEMORY)
            .filter(kind -> variable("JAVA_OPTS").isPresent() && !userOptions.has(kind))
            .flatMap(kind -> defaultSizing().stream().filter(kind.asPredicate())).toList();
        return lost.isEmpty() ? Optional.empty() : Optional.of("JAVA_OPTS replaces " + String.join(" ", lost)
            + ". Repeat that there, or add your options with JAVA_TOOL_OPTIONS instead (docs/install.md)");
    }

    private static boolean hasTerminal() {
        return Optional.ofNullable(System.console()).filter(Console::isTerminal).isPresent();
    }

    /** WildFly would start without a key, and fail each handshake. */
    private Path checkedKeyStore() {
        if (!settings.isGiven(Setting.TLS_KEY_STORE) || !settings.isGiven(Setting.TLS_PASSWORD)) {
            throw new IllegalStateException("TLS needs both LOCKSTEP_TLS_KEY_STORE and LOCKSTEP_TLS_PASSWORD");
        }
        Path file = Path.of(settings.text(Setting.TLS_KEY_STORE)).toAbsolutePath();
        try {
            KeyStore store = KeyStore.getInstance(file.toFile(), settings.text(Setting.TLS_PASSWORD).toCharArray());
            for (String alias : Collections.list(store.aliases())) {
                if (store.entryInstanceOf(alias, KeyStore.PrivateKeyEntry.class)) {
                    return file;
                }
            }
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            throw new IllegalStateException("LOCKSTEP_TLS_KEY_STORE does not open with LOCKSTEP_TLS_PASSWORD: " + e.getMessage(), e);
        }
        throw new IllegalStateException("LOCKSTEP_TLS_KEY_STORE has no private key: " + file);
    }

    Settings settings() {
        return settings;
    }

    /** What WildFly adds to all its ports. */
    int portOffset() {
        return portOffset;
    }

    void use(LocalPostgres postgres) throws IOException {
        EmbeddedKey.provide(settings).ifPresent(options::add);
        set(Setting.PG_HOST, "localhost");
        set(Setting.PG_PORT, postgres.port());
        set(Setting.PG_DATABASE, "postgres");
        set(Setting.PG_USER, "postgres");
        set(Setting.PG_PASSWORD, postgres.password());
    }

    /** Leaves the server a last try, when the launcher has used up the time. */
    void skipDatabaseWait() {
        set(Setting.DATABASE_WAIT_S, 1);
    }

    private void set(Setting setting, Object value) {
        environment.put(setting.environmentVariable(), value.toString());
    }

    /** Reads parsed classes from the archive, or writes it at the end if it is missing. */
    void shareClasses(Path archive) {
        options.add((Files.exists(archive) ? "-XX:SharedArchiveFile=" : "-XX:ArchiveClassesAtExit=") + archive);
        // it warns of each class that it cannot archive
        options.add("-Xlog:cds=off,cds+dynamic=off");
    }

    ProcessBuilder build(Path home, Path folder) throws IOException {
        List<String> line = new ArrayList<>(StandaloneCommandBuilder.of(home).setJavaOptions(List.of()).setBaseDirectory(folder)
            .addModuleDir(LoginModule.write(folder).toString()).build());
        line.addAll(1, passedOptions);
        line.addAll(1, userOptions.remainingDefaults(options));
        line.addAll(1, userOptions.remainingDefaults(List.of("-Djava.io.tmpdir=" + Files.createDirectories(folder.resolve("tmp")))));
        line.addAll(1, userOptions.remainingDefaults(ServerFolder.nodeId(folder).map("-Djboss.tx.node.id="::concat).stream().toList()));
        line.add(1, "-D" + StopNotice.FOLDER + "=" + folder);
        // otherwise calls during the start would wait instead of getting an error that says to retry
        line.add("--graceful-startup=false");
        line.addAll(arguments);
        return withEnvironment(home, line);
    }

    /** Runs a class of the launcher with the server's settings. It gets no agent and no JMX, which would open the server's ports. */
    ProcessBuilder buildTool(Path home, Class<?> main) {
        List<String> line = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xmx256m",
            "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData", "-cp", System.getProperty("java.class.path")));
        Stream.concat(allOptions.stream(), arguments.stream())
            .filter(option -> option.startsWith("-D") && !option.matches("-D(com\\.sun\\.management|java\\.util\\.logging).*"))
            .forEach(line::add);
        line.add(main.getName());
        arguments.stream().filter(argument -> !argument.startsWith("-D")).forEach(line::add);
        ProcessBuilder tool = withEnvironment(home, line);
        READ_BY_JVM.forEach(tool.environment()::remove);
        return tool;
    }

    /** Returns the exit status of such a tool, which ends with the launcher at the latest. */
    int runTool(Path home, Class<?> main) throws IOException, InterruptedException {
        Process process = buildTool(home, main).inheritIO().start();
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroy));
        return process.waitFor();
    }

    /** The settings as a tool finds them in its own JVM. */
    static Settings settingsOfTool() {
        Map<String, String> values = new HashMap<>(System.getenv());
        System.getProperties().forEach((name, value) -> values.put(name.toString(), value.toString()));
        return Settings.of(values);
    }

    private ProcessBuilder withEnvironment(Path home, List<String> line) {
        String preparation = System.getProperty("launcher.environment", home.resolve("bin/environment.sh").toString());
        line.addAll(0, List.of("sh", "-c", ". \"$0\" && exec \"$@\"", preparation));

        ProcessBuilder process = new ProcessBuilder(line);
        Map<String, String> inherited = process.environment();
        inherited.keySet().removeIf(name -> !environment.containsKey(name));
        // a variable that is put again loses the bytes that the locale cannot read
        environment.entrySet().stream().filter(variable -> !variable.getValue().equals(inherited.get(variable.getKey())))
            .forEach(variable -> inherited.put(variable.getKey(), variable.getValue()));
        return process;
    }
}
