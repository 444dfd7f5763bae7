package dev.lockstep.spring;

import dev.lockstep.testing.TestDatabase;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.PostPersist;
import jakarta.persistence.Transient;
import java.util.List;
import java.util.UUID;

/** Not nested in its test, because the shared server gets all tests, and would take it for an entity of its own. */
@Entity(name = "spring_row")
class Row {
    @Id
    @GeneratedValue
    UUID id;
    String name;
    @Transient
    Runnable whenWritten = () -> { };

    static void createTable() {
        TestDatabase.ofTestServer().execute("drop table if exists spring_row;"
            + " create table spring_row (id uuid, name text unique deferrable initially deferred)");
    }

    static List<String> names() {
        return TestDatabase.ofTestServer().texts("select name from spring_row order by 1");
    }

    @PostPersist
    void written() {
        whenWritten.run();
    }
}
