package dev.lockstep.model.books;

import jakarta.persistence.Cacheable;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** This entity has no version, so a wrong balance in the cache gets written to the database. */
@Entity
@Cacheable
@Table(name = "account", schema = "public")
public class Account {
    @Id
    String id;
    int balance;
}
