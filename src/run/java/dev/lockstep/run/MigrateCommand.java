package dev.lockstep.run;

import dev.lockstep.platform.configuration.DatabaseAddress;
import dev.lockstep.platform.configuration.Setting;
import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.platform.database.SeparateMigration;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.NullMarked;

/** {@code lockstep migrate}. The launcher runs it in a JVM of its own, whose environment it prepares like that of a server. */
@NullMarked
public final class MigrateCommand {
    /** This reference keeps the logger and its level from being garbage collected. */
    private static final Logger FLYWAY_LOG = Logger.getLogger("org.flywaydb");
    private static final int PENDING = 2;
    private static final String GRANT = "--grant=";
    private static final String USAGE = """
        Usage: lockstep migrate [--grant=ROLE | --check]

        Migrates every cell and builds its indexes. Run it as the schema's owner, with a node's settings for the database and the cells.

          --grant=ROLE   also gives an existing role what a node with LOCKSTEP_MIGRATE=false needs
          --check        changes nothing, prints the pending SQL, and exits with 2 if there is any

        See docs/install.md.""";

    private MigrateCommand() {
    }

    /** Runs {@link #main} in that JVM, and returns its exit status. */
    static int launch(Path home, List<String> arguments) throws IOException, InterruptedException {
        if (arguments.contains("--help") || arguments.contains("-h")) {
            System.out.println(USAGE);
            return 0;
        }
        return new ServerCommand(System.getenv(), arguments).runTool(home, MigrateCommand.class);
    }

    public static void main(String[] arguments) {
        System.setProperty("java.util.logging.SimpleFormatter.format", "[%4$s] %5$s%n");
        FLYWAY_LOG.setLevel(Level.WARNING);
        try {
            System.exit(run(List.of(arguments), ServerCommand.settingsOfTool()));
        } catch (RuntimeException e) {
            System.err.println("[ERROR] " + Objects.toString(e.getMessage(), e.toString()));
            System.exit(1);
        }
    }

    static int run(List<String> arguments, Settings settings) {
        List<String> roles = roles(arguments);
        boolean onlyChecks = arguments.contains("--check");
        if (onlyChecks && !roles.isEmpty()) {
            throw new IllegalStateException("--check changes nothing, so it cannot be combined with --grant");
        }
        if (settings.flag(Setting.EMBEDDED) && !settings.namesADatabase()) {
            throw new IllegalStateException("lockstep migrate starts no PostgreSQL. Name yours in LOCKSTEP_PG_URL or LOCKSTEP_PG_HOST");
        }
        DatabaseAddress.check(settings);
        SeparateMigration migration = new SeparateMigration(new ConfiguredDatabase(settings), settings, System.out::println);
        if (onlyChecks) {
            return migration.check() == SeparateMigration.Finding.PENDING ? PENDING : 0;
        }
        migration.migrate(roles);
        return 0;
    }

    private static List<String> roles(List<String> arguments) {
        List<String> roles = new ArrayList<>();
        for (String argument : arguments) {
            if (argument.startsWith(GRANT) && !argument.equals(GRANT)) {
                roles.add(argument.substring(GRANT.length()));
            } else if (!argument.equals("--check")) {
                throw new IllegalStateException("lockstep migrate takes --grant=ROLE or --check, not " + argument);
            }
        }
        return roles;
    }
}
