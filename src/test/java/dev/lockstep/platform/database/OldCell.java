package dev.lockstep.platform.database;

import dev.lockstep.testing.TestDatabase;
import java.time.Duration;

/** Creates the schema without a server. */
public final class OldCell {
    private OldCell() {
    }

    public static void create(TestDatabase database) {
        new SchemaMigration(database.dataSource(), new Schema(Schema.IN_CODE), "a test's database").run(Duration.ofMinutes(1));
    }
}
