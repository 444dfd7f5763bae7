package dev.lockstep.platform.database;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Lockstep's objects in a schema that has these scripts. Whatever else is there belongs to an application. */
@NullMarked
record OwnObjects(List<MigrationScript> scripts) {
    /** The name of {@code pg_proc p} in {@link #functions}. */
    static final String SIGNATURE = "concat(p.proname, '(', oidvectortypes(p.proargtypes), ')')";

    /** Tables, views, and sequences that belong to no column. */
    String[] relations() {
        return Stream.concat(Stream.of("flyway_schema_history"), scripts.stream().flatMap(MigrationScript::relations)).distinct()
            .toArray(String[]::new);
    }

    String[] functions() {
        return scripts.stream().flatMap(MigrationScript::functions).distinct().toArray(String[]::new);
    }
}
