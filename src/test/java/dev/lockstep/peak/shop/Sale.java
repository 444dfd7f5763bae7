package dev.lockstep.peak.shop;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** A row of the application. */
@Entity
@Table(schema = "public", name = "peak_sale")
public class Sale {
    @Id
    private String id;
    private String queue;

    protected Sale() {
        // for JPA
    }

    Sale(String id, String queue) {
        this.id = id;
        this.queue = queue;
    }
}
