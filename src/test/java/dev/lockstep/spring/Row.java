package dev.lockstep.spring;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import java.util.UUID;

/** Not nested in its test, because the shared server gets all tests, and would take it for an entity of its own. */
@Entity(name = "spring_row")
class Row {
    @Id
    @GeneratedValue
    UUID id;
    String name;
}
