package dev.lockstep.platform.database;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Scripts must declare their locks. Otherwise a script would wait for one while it holds the tables of all pending scripts. */
@NullMarked
class MigrationScriptTest {
    private static final Pattern LOCKING =
        Pattern.compile("(?:alter table|references|(?:index|trigger) [\\w\\s,]+\\son)\\s+\\$\\{schema}\\.(\\w+)");

    @Test
    void scriptsThatShareATransactionAnnounceTheirLocks() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("db-migrations"))) {
            for (Path file : files.toList()) {
                String name = file.getFileName().toString();
                MigrationScript script =
                    new MigrationScript(Integer.parseInt(name.substring(1, name.indexOf('_'))), name, Files.readString(file));
                if (script.version() > MigrationScript.LAST_SINGLE) {
                    assertEquals(List.of(), unannounced(script), name + " must pass these tables to lock_for_migration");
                }
            }
        }
    }

    @Test
    void findsAnUnannouncedLock() {
        assertEquals(List.of("queue"),
            unannounced(new MigrationScript(99, "", "create table ${schema}.a (id bigint references ${schema}.queue)")));
    }

    @Test
    void aLockAgainstWritersIsEnoughOnlyForATrigger() {
        String lock = "lock table ${schema}.queue in share row exclusive mode; ";

        assertEquals(List.of(), unannounced(new MigrationScript(99, "", lock + "create trigger t after insert on ${schema}.queue")));
        assertEquals(List.of("queue"), unannounced(new MigrationScript(99, "", lock + "alter table ${schema}.queue add a int")));
    }

    private static List<String> unannounced(MigrationScript script) {
        return LOCKING.matcher(script.text()).results()
            .filter(found -> script.relations().noneMatch(found.group(1)::equals))
            .filter(found -> script.locks().noneMatch(lock -> lock.table().equals(found.group(1))
                && (lock.mode() == LockMode.AGAINST_ALL || found.group().startsWith("trigger"))))
            .map(found -> found.group(1)).toList();
    }
}
