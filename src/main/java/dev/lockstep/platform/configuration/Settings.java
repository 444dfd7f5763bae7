package dev.lockstep.platform.configuration;

import dev.lockstep.platform.cell.ServerWide;
import dev.lockstep.platform.configuration.Setting.Shape.Kind;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;

/** The values of the settings. They are read and checked once, at the start. */
@ServerWide
@ApplicationScoped
public class Settings implements GivenSettings {
    private static final Logger LOG = System.getLogger(Settings.class.getName());
    /** Payara's listener has its own configuration, which it reports under these names. */
    private static final Map<Setting, String> REPORTED_BY_SERVER =
        Map.of(Setting.PORT, "payara.instance.http.port", Setting.BIND_ADDRESS, "payara.instance.http.address");

    private final Map<Setting, String> given = new EnumMap<>(Setting.class);

    /** For the container's proxy. */
    protected Settings() {}

    /** @throws IllegalStateException if a value is invalid or a name is unknown; the application then does not start */
    @Inject
    public Settings(Config config) {
        this(name -> SettingText.read(config, name), names(config), Set.of());
        DatabaseAddress.check(this);
        LauncherSettings.check(this, Boolean.getBoolean("launcher.https"));
        InputLimits.use(this);
        log();
    }

    private Settings(Function<String, Optional<String>> source, Set<String> names, Set<String> fromFiles) {
        List<String> errors = new ArrayList<>();
        for (Setting setting : Setting.values()) {
            read(setting, source).ifPresent(value -> given.put(setting, value));
        }
        given.forEach((setting, value) -> setting.shape().error(value)
                .ifPresent(why -> errors.add(origin(setting, source, names, fromFiles) + " " + why + ", and is " + quoted(setting))));
        unknown(names).forEach(name -> errors.add(name + " is not a setting of Lockstep; see docs/configuration.md"));
        if (!errors.isEmpty()) {
            throw new IllegalStateException(String.join("; ", errors));
        }
    }

    /** Reads settings from a map, for code outside a container. */
    public static Settings of(Map<String, String> values) {
        return of(values, Set.of());
    }

    /** The same if some of the names have got their values from the files that their {@code _FILE} variables name. */
    public static Settings of(Map<String, String> values, Set<String> fromFiles) {
        return new Settings(name -> Optional.ofNullable(values.get(name)), values.keySet(), fromFiles);
    }

    /** Reads one setting for code that runs before there is injection. An invalid value is reported later, when all settings are checked. */
    public static String text(Setting setting, Config config) {
        return read(setting, name -> SettingText.read(config, name)).orElse(setting.shape().fallback());
    }

    public long number(Setting setting) {
        require(setting, Kind.NUMBER);
        return Long.parseLong(value(setting).trim());
    }

    public boolean flag(Setting setting) {
        require(setting, Kind.FLAG);
        return Setting.Shape.readFlag(value(setting)).orElseThrow();
    }

    /** The value as text, whatever its type is. */
    @Override
    public String text(Setting setting) {
        return value(setting);
    }

    /** Whether a value is configured, even if it equals the default. */
    @Override
    public boolean isGiven(Setting setting) {
        return given.containsKey(setting);
    }

    /** Whether the URL, the host or the port of a database is configured. */
    public boolean namesADatabase() {
        return isGiven(Setting.PG_URL) || isGiven(Setting.PG_HOST) || isGiven(Setting.PG_PORT);
    }

    /** The address of the database for the log, without credentials. */
    public String databaseAddress() {
        return isGiven(Setting.PG_URL) ? text(Setting.PG_URL).replaceFirst("\\?.*", "")
            : text(Setting.PG_HOST) + ":" + number(Setting.PG_PORT) + "/" + text(Setting.PG_DATABASE);
    }

    private String value(Setting setting) {
        return given.getOrDefault(setting, setting.shape().fallback());
    }

    private void log() {
        String changed = given.keySet().stream()
                .filter(setting -> !value(setting).equals(setting.shape().fallback()))
                .map(setting -> setting.property() + "=" + shown(setting))
                .collect(Collectors.joining(", "));
        if (!changed.isEmpty()) {
            LOG.log(Level.INFO, "Settings other than their defaults: {0}", changed);
        }
    }

    private String shown(Setting setting) {
        return setting.shape().kind() == Kind.SECRET ? "(secret)" : SettingText.withoutCredentials(value(setting));
    }

    private String quoted(Setting setting) {
        return setting.shape().kind() == Kind.SECRET ? shown(setting) : '"' + shown(setting) + '"';
    }

    /** What the user has set. MicroProfile Config also finds an environment variable under its property name. */
    private static String origin(Setting setting, Function<String, Optional<String>> source, Set<String> names, Set<String> fromFiles) {
        String found = givenName(setting, source).orElseThrow();
        String variable = Setting.environmentForm(found);
        String name = names.contains(variable) && source.apply(variable).equals(source.apply(found)) ? variable : found;
        String set = fromFiles.contains(name) ? "The content of " + name + "_FILE" : name;
        return set.equals(setting.property()) ? set : set + " (" + setting.property() + ")";
    }

    private static Optional<String> read(Setting setting, Function<String, Optional<String>> source) {
        return givenName(setting, source).flatMap(source).map(SettingText::unwrapped);
    }

    private static Optional<String> givenName(Setting setting, Function<String, Optional<String>> source) {
        return Stream.concat(Stream.ofNullable(REPORTED_BY_SERVER.get(setting)), setting.names().stream())
                .filter(name -> source.apply(name).map(SettingText::unwrapped).filter(value -> !value.isBlank()).isPresent())
                .findFirst();
    }

    /** MicroProfile Config also lists an environment variable under its property name. One error is enough. */
    private static Set<String> unknown(Set<String> names) {
        Set<String> seen = Arrays.stream(Setting.values()).flatMap(setting -> setting.names().stream())
                .map(Setting::environmentForm).collect(Collectors.toSet());
        return new TreeSet<>(names).stream()
                .filter(name -> name.startsWith("lockstep.") || name.startsWith("LOCKSTEP_"))
                .filter(name -> seen.add(Setting.environmentForm(name)))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Set<String> names(Config config) {
        Set<String> names = new TreeSet<>();
        config.getPropertyNames().forEach(names::add);
        return names;
    }

    private static void require(Setting setting, Kind kind) {
        if (setting.shape().kind() != kind) {
            throw new IllegalArgumentException(setting + " is read as " + setting.shape().kind());
        }
    }
}
