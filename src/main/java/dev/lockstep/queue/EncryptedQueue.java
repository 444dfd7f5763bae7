package dev.lockstep.queue;

import jakarta.persistence.Embeddable;
import jakarta.persistence.EmbeddedId;
import jakarta.persistence.Entity;
import jakarta.persistence.Table;
import java.io.Serializable;
import java.time.Instant;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The name of a queue that is encrypted, or was when it was deleted. Triggers insert the rows, and encrypt a new queue of that name. */
@NullMarked
@Entity
@SuppressWarnings("UnusedVariable") // SQL reads the columns
@Table(name = "encrypted_queue", schema = "lockstep")
public class EncryptedQueue {
    @EmbeddedId
    private Key id;
    private @Nullable Instant inheritedAt;

    protected EncryptedQueue() {
    }

    /** The primary key. */
    @Embeddable
    public static class Key implements Serializable {
        private static final long serialVersionUID = 1;

        private UUID tenant;
        private String name;

        protected Key() {
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Key key && tenant.equals(key.tenant) && name.equals(key.name);
        }

        @Override
        public int hashCode() {
            return Objects.hash(tenant, name);
        }
    }
}
