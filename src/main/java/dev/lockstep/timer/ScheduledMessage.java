package dev.lockstep.timer;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.Table;
import java.io.Serializable;
import java.time.Instant;
import java.util.Objects;
import java.util.UUID;

/** A row of the table {@code timer}, for reading. Calls schedule and cancel many timers at once, by SQL. */
@Entity
@Table(name = "timer", schema = "lockstep")
@IdClass(ScheduledMessage.Key.class)
public class ScheduledMessage {
    @Id
    private UUID tenant;
    @Id
    @Column(name = "queue_name")
    private String queue;
    @Id
    @Column(name = "timer_key")
    private String timerKey;
    @Column(name = "partition_name")
    private String partition;
    @Column(name = "deliver_at")
    private Instant deliverAt;
    /** When the timer is tried next; later than {@code deliverAt} after a failure. */
    @Column(name = "due_at")
    private Instant dueAt;
    @Column(name = "transaction_id")
    private String transactionId;
    @Column(name = "message_id")
    private UUID messageId;
    private byte[] payload;
    private boolean encrypted;
    @Column(name = "producer_sub")
    private String producerSub;
    private String headers;
    @Column(columnDefinition = "jsonb")
    private String waitsFor;
    private String traceContext;
    private int attempts;
    @Column(name = "last_error")
    private String lastError;
    @Column(name = "created_at")
    private Instant createdAt;
    @Column(name = "updated_at")
    private Instant updatedAt;

    protected ScheduledMessage() {
    }

    /** The payload as it is stored: decoded and decompressed. */
    byte[] payload() {
        return payload;
    }

    /** JSON text; null without any. */
    String headers() {
        return headers;
    }

    /** Everything but the payload. */
    TimerRow row() {
        return new TimerRow(queue, timerKey, partition, deliverAt, transactionId, messageId, encrypted, producerSub, attempts, lastError,
            createdAt, updatedAt, waitsFor);
    }

    /** The primary key. */
    public static class Key implements Serializable {
        private static final long serialVersionUID = 1;

        private UUID tenant;
        private String queue;
        private String timerKey;

        protected Key() {
        }

        Key(UUID tenant, String queue, String timerKey) {
            this.tenant = tenant;
            this.queue = queue;
            this.timerKey = timerKey;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Key that && Objects.equals(tenant, that.tenant) && Objects.equals(queue, that.queue)
                && Objects.equals(timerKey, that.timerKey);
        }

        @Override
        public int hashCode() {
            return Objects.hash(tenant, queue, timerKey);
        }
    }
}
