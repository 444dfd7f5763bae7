package dev.lockstep.documents.tables;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

/** An application's entity that has the name of one of Lockstep's tables. */
@Entity
public class Message {
    @Id
    long id;
    String subject;
}
