package dev.lockstep.programs.server.app;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.PostPersist;
import jakarta.persistence.Table;
import java.util.UUID;

/** The twin of a message. */
@Entity(name = "Twin")
@Table(schema = "public", name = "server_twin")
public class Row {
    @Id
    private String id;
    private transient Runnable listener = () -> { };

    protected Row() {
        // for JPA
    }

    Row(String id) {
        this.id = id;
    }

    /** A row that is no twin, and runs code when it is flushed. */
    static Row withListener(Runnable listener) {
        Row row = new Row(UUID.randomUUID().toString());
        row.listener = listener;
        return row;
    }

    @PostPersist
    void inserted() {
        listener.run();
    }
}
