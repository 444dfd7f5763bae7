package dev.lockstep.platform.database;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.flywaydb.core.api.MigrationInfo;
import org.jspecify.annotations.NullMarked;

/** A file of {@code db-migrations}. Its text distinguishes Lockstep's objects from those that an application keeps in the same schema. */
@NullMarked
record MigrationScript(int version, String file, String text) {
    /** The last script of 1.4.0, and the last that has a transaction of its own. */
    static final int LAST_SINGLE = 39;

    private static final Pattern LOCKED = Pattern.compile("lock_for_migration\\('\\$\\{schema}\\.(\\w+)'\\)");
    private static final Pattern SHARED = Pattern.compile("(?m)^lock table \\$\\{schema}\\.(\\w+) in share row exclusive mode");
    private static final Pattern RELATION = Pattern.compile("create [a-z ]*(?:table|view|sequence) \\$\\{schema}\\.(\\w+)");
    private static final Pattern FUNCTION = Pattern.compile("create [a-z ]*function \\$\\{schema}\\.(\\w+)\\(([^)]*)");

    record Lock(String table, LockMode mode) {
    }

    /** Reads the scripts of these history entries, and skips entries for which this release has no script. */
    static List<MigrationScript> of(MigrationInfo... entries) {
        return Stream.of(entries).filter(entry -> entry.getVersion() != null).flatMap(MigrationScript::read).toList();
    }

    private static Stream<MigrationScript> read(MigrationInfo entry) {
        try (InputStream bytes = MigrationScript.class.getResourceAsStream("/db-migrations/" + entry.getScript())) {
            return bytes == null ? Stream.empty() : Stream.of(new MigrationScript(entry.getVersion().getMajor().intValue(),
                entry.getScript(), new String(bytes.readAllBytes(), StandardCharsets.UTF_8)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    String sql(Schema schema) {
        return text.replace("${schema}", schema.quotedName());
    }

    /** The tables that the script passes to {@code lock_for_migration}, and those that it locks only against writers. */
    Stream<Lock> locks() {
        return Stream.concat(find(LOCKED).map(table -> new Lock(table, LockMode.AGAINST_ALL)),
            find(SHARED).map(table -> new Lock(table, LockMode.AGAINST_WRITERS)));
    }

    /** The tables, views and sequences that the script creates. */
    Stream<String> relations() {
        return find(RELATION);
    }

    /** The functions that the script creates, each with the types of its arguments, as in {@code ack(text)}. */
    Stream<String> functions() {
        return FUNCTION.matcher(text).results().map(found -> found.group(1) + "(" + inputTypes(found.group(2)) + ")");
    }

    /** Spells the types as PostgreSQL's catalog does. */
    private static String inputTypes(String arguments) {
        return Stream.of(arguments.split(",")).map(argument -> argument.strip().split("\\s+"))
            .filter(words -> words.length > 1 && !words[0].equals("out"))
            .map(words -> words[1].replace("timestamptz", "timestamp with time zone")).collect(Collectors.joining(", "));
    }

    private Stream<String> find(Pattern pattern) {
        return pattern.matcher(text).results().map(found -> found.group(1));
    }
}
