package dev.lockstep.worker.bank;

import jakarta.persistence.Cacheable;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** A balance that the persistence provider keeps in its shared cache. */
@Entity
@Cacheable
@Table(name = "bank_account")
public class Account {
    @Id
    private String name;
    private long balance;

    protected Account() {
    }

    void take(long amount) {
        balance -= amount;
    }

    long balance() {
        return balance;
    }
}
