package dev.lockstep.platform.idempotency;

import jakarta.persistence.Column;
import jakarta.persistence.Embeddable;
import jakarta.persistence.EmbeddedId;
import jakarta.persistence.Entity;
import jakarta.persistence.Table;
import java.io.Serializable;
import java.time.Instant;
import java.util.Objects;
import java.util.UUID;

/** The response to a committed call, for its repetitions. */
@Entity
@Table(name = "kept_response", schema = "lockstep")
public class KeptResponse {
    @EmbeddedId
    private Id id;
    private UUID fingerprint;
    /** JSON text. */
    private String body;
    @Column(name = "expires_at")
    private Instant expiresAt;

    protected KeptResponse() {
    }

    boolean answers(IdempotencyKey repeated) {
        return fingerprint.equals(repeated.fingerprint());
    }

    Instant expiresAt() {
        return expiresAt;
    }

    String body() {
        return body;
    }

    /** The primary key. */
    @Embeddable
    public static class Id implements Serializable {
        private static final long serialVersionUID = 1;

        private UUID tenant;
        private String key;

        protected Id() {
        }

        Id(UUID tenant, String key) {
            this.tenant = tenant;
            this.key = key;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Id that && Objects.equals(tenant, that.tenant) && Objects.equals(key, that.key);
        }

        @Override
        public int hashCode() {
            return Objects.hash(tenant, key);
        }
    }
}
