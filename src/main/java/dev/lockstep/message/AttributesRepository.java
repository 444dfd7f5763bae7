package dev.lockstep.message;

import dev.lockstep.message.NewMessage.Encryption;
import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.PayloadRows;
import dev.lockstep.platform.database.ReservedPayload;
import dev.lockstep.platform.database.SqlArray;
import dev.lockstep.platform.trace.TraceContext;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The columns of {@link MessageAttributes}. They have the same names in all tables that hold messages. */
@NullMarked
public final class AttributesRepository {
    /** The attributes that a statement ends with, as one array each. Times from now are in milliseconds. */
    public enum Written {
        /** trace_id, producer_sub, trace_context: messages that are {@link MessageAttributes#isBasic basic} do not pay for the others. */
        BASIC,
        /** Also headers, priority and the time to live. */
        PUSHED,
        /** Those of PUSHED, pushed_at, window_from, replay_of and only_group: for the table {@code message}. */
        STORED,
        /** Those of PUSHED, pushed_at, due_at and the delay: for buffered and delayed messages. */
        WAITING;

        public Object[] parameters(List<NewMessage> messages, @Nullable Object... first) {
            List<MessageAttributes> all = new ArrayList<>(messages.size());
            messages.forEach(message -> all.add(message.attributes()));
            List<SqlArray> arrays = new ArrayList<>(List.of(SqlArray.uuids(all, MessageAttributes::traceId),
                SqlArray.texts(all, MessageAttributes::producerSub),
                SqlArray.texts(all, one -> one.trace() == null ? null : one.trace().text())));
            if (this != BASIC) {
                Collections.addAll(arrays, SqlArray.texts(all, MessageAttributes::headers),
                    SqlArray.bigints(all, MessageAttributes::priority), SqlArray.bigints(all, MessageAttributes::ttlMillis));
            }
            if (this == STORED) {
                Collections.addAll(arrays, SqlArray.instants(all, MessageAttributes::pushedAt),
                    SqlArray.instants(all, MessageAttributes::dueAt), SqlArray.texts(all, MessageAttributes::replayOf),
                    SqlArray.texts(all, MessageAttributes::onlyGroup));
            } else if (this == WAITING) {
                Collections.addAll(arrays, SqlArray.instants(all, MessageAttributes::pushedAt),
                    SqlArray.instants(all, MessageAttributes::dueAt), SqlArray.bigints(all, MessageAttributes::delayMillis));
            }
            Object[] parameters = new Object[first.length + arrays.size()];
            System.arraycopy(first, 0, parameters, 0, first.length);
            for (int i = 0; i < arrays.size(); i++) {
                parameters[first.length + i] = arrays.get(i).emptyIfAllNull();
            }
            return parameters;
        }
    }

    /** The columns that are read of a buffered or delayed message. */
    static final String WAITING_COLUMNS = """
        message_id, transaction_id, trace_id, producer_sub, trace_context, headers, priority, expires_at, pushed_at, encrypted, payload,
            statement_timestamp() as now
        """;

    /** The size of such a row. */
    static final String WAITING_BYTES = PayloadRows.MESSAGE + " + octet_length(transaction_id)";

    private AttributesRepository() {
    }

    /** Reads what a consumer is shown: trace_id, producer_sub, trace_context and headers. */
    public static MessageAttributes read(ResultSet row) throws SQLException {
        return read(row, null, null, null, null, null);
    }

    private static MessageAttributes read(ResultSet row, @Nullable Long priority, @Nullable Long ttl, @Nullable Long delay,
                                          @Nullable Instant pushedAt, @Nullable Instant dueAt) throws SQLException {
        return new MessageAttributes(Columns.uuid(row, "trace_id"), row.getString("producer_sub"),
            TraceContext.ofText(row.getString("trace_context")), row.getString("headers"), priority, ttl, delay, pushedAt, dueAt, null,
            null);
    }

    /** Reads those of {@link Written#PUSHED} and pushed_at. The row has the database's clock as {@code now}. */
    public static MessageAttributes waiting(ResultSet row, @Nullable Instant dueAt) throws SQLException {
        Instant now = Columns.instant(row, "now");
        Instant expiresAt = Columns.instant(row, "expires_at");
        return read(row, row.getObject("priority") == null ? null : Long.valueOf(row.getLong("priority")),
            expiresAt == null ? null : Long.valueOf(ChronoUnit.MILLIS.between(now, expiresAt)),
            MessageAttributes.millisUntil(dueAt, now), Columns.instant(row, "pushed_at"), dueAt);
    }

    /** Reads a buffered or delayed message. The row has the database's clock as {@code now}. */
    static NewMessage waiting(ResultSet row, ReservedPayload payload, PartitionName target, @Nullable Instant dueAt) throws SQLException {
        MessageAttributes attributes = waiting(row, dueAt);
        UUID messageId = Columns.uuid(row, "message_id");
        String transactionId = row.getString("transaction_id");
        // without a transactionId of its own the message is no duplicate, and needs no search for one
        return new NewMessage(messageId, target.queue(), target.partition(),
            transactionId.equals(messageId.toString()) ? null : transactionId, attributes, payload.text(),
            row.getBoolean("encrypted") ? Encryption.DONE : Encryption.AS_QUEUE);
    }
}
