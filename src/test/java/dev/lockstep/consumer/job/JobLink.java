package dev.lockstep.consumer.job;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.JoinColumn;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.Table;
import java.util.UUID;

/** Leads to a {@link JobRow} by an association, which EclipseLink resolves from its shared cache. */
@Entity
@Table(name = "consumer_row", schema = "public")
public class JobLink {
    @Id
    private UUID id;
    @ManyToOne
    @JoinColumn(name = "id", insertable = false, updatable = false)
    private JobRow row;

    JobRow row() {
        return row;
    }
}
