package dev.lockstep.programs.server.app;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** The twin of a message. */
@Entity(name = "Twin")
@Table(schema = "public", name = "server_twin")
public class Row {
    @Id
    private String id;

    protected Row() {
        // for JPA
    }

    Row(String id) {
        this.id = id;
    }
}
