package dev.lockstep.message;

import dev.lockstep.message.NewMessage.Encryption;
import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.SqlArray;
import dev.lockstep.platform.trace.TraceContext;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The columns of {@link MessageAttributes}. They have the same names in all tables that hold messages. */
@NullMarked
public final class AttributesRepository {
    /** A column, the expression for its value in a row {@code a} of parameters, and these parameters. */
    private record Attribute(String column, String value, Function<List<MessageAttributes>, SqlArray> parameter) {
        static Attribute of(String column, Function<List<MessageAttributes>, SqlArray> parameter) {
            return new Attribute(column, "a." + column, parameter);
        }

        static Attribute fromNow(String column, Function<List<MessageAttributes>, SqlArray> millis) {
            return new Attribute(column, "statement_timestamp() + a." + column + "::float8 * interval '1 millisecond'", millis);
        }
    }

    /** Enough for messages that are {@link MessageAttributes#isBasic basic}, so that they do not pay for the others. */
    static final AttributesRepository BASIC = new AttributesRepository(List.of(
        Attribute.of("trace_id", all -> SqlArray.uuids(all, MessageAttributes::traceId)),
        Attribute.of("producer_sub", all -> SqlArray.texts(all, MessageAttributes::producerSub)),
        Attribute.of("trace_context", all -> SqlArray.texts(all, one -> one.trace() == null ? null : one.trace().text()))));
    /** What {@link #read} needs. */
    public static final AttributesRepository DELIVERED = BASIC.and(
        Attribute.of("headers", all -> SqlArray.texts(all, MessageAttributes::headers)));
    /** What a producer can give a message that is appended at once. */
    static final AttributesRepository PUSHED = DELIVERED.and(
        Attribute.of("priority", all -> SqlArray.bigints(all, MessageAttributes::priority)),
        Attribute.fromNow("expires_at", all -> SqlArray.bigints(all, MessageAttributes::ttlMillis)));
    /** Those of the table {@code message}. */
    static final AttributesRepository STORED = PUSHED.and(
        new Attribute("pushed_at", "a.pushed_at::timestamptz", all -> SqlArray.instants(all, MessageAttributes::pushedAt)),
        Attribute.of("replay_of", all -> SqlArray.texts(all, MessageAttributes::replayOf)),
        Attribute.of("only_group", all -> SqlArray.texts(all, MessageAttributes::onlyGroup)));

    /** Those of buffered and delayed messages. */
    static final AttributesRepository WAITING = PUSHED.and(
        new Attribute("pushed_at", "coalesce(a.pushed_at::timestamptz, statement_timestamp())",
            all -> SqlArray.instants(all, MessageAttributes::pushedAt)),
        Attribute.fromNow("due_at", all -> SqlArray.bigints(all, MessageAttributes::delayMillis)));

    private final List<Attribute> attributes;

    private AttributesRepository(List<Attribute> attributes) {
        this.attributes = attributes;
    }

    private AttributesRepository and(Attribute... more) {
        return new AttributesRepository(Stream.concat(attributes.stream(), Stream.of(more)).toList());
    }

    /** Puts the columns into a statement: their names for {@code :attributes}, and {@code :values} and {@code :parameters} likewise. */
    public String in(String statement) {
        return statement.replace(":attributes", list(Attribute::column)).replace(":values", list(Attribute::value))
            .replace(":parameters", list(any -> "?"));
    }

    private String list(Function<Attribute, String> text) {
        return attributes.stream().map(text).collect(Collectors.joining(", "));
    }

    /** The parameters of a statement that ends with {@code :parameters}. */
    Object[] parameters(List<NewMessage> messages, @Nullable Object... first) {
        List<MessageAttributes> all = messages.stream().map(NewMessage::attributes).toList();
        Object[] parameters = Arrays.copyOf(first, first.length + attributes.size());
        for (int i = 0; i < attributes.size(); i++) {
            parameters[first.length + i] = attributes.get(i).parameter().apply(all).emptyIfAllNull();
        }
        return parameters;
    }

    /** Reads what a consumer is shown. */
    public static MessageAttributes read(ResultSet row) throws SQLException {
        return read(row, null, null, null, null);
    }

    private static MessageAttributes read(ResultSet row, @Nullable Long priority, @Nullable Long ttl, @Nullable Long delay,
                                          @Nullable Instant pushedAt) throws SQLException {
        return new MessageAttributes(Columns.uuid(row, "trace_id"), row.getString("producer_sub"),
            TraceContext.ofText(row.getString("trace_context")), row.getString("headers"), priority, ttl, delay, pushedAt, null, null);
    }

    /** Reads a buffered or delayed message. The row has the database's clock as {@code now}. */
    static NewMessage waiting(ResultSet row, PartitionName target) throws SQLException {
        Instant now = Columns.instant(row, "now");
        Instant expiresAt = Columns.instant(row, "expires_at");
        Instant dueAt = Columns.instant(row, "due_at");
        MessageAttributes attributes = read(row, row.getObject("priority") == null ? null : Long.valueOf(row.getLong("priority")),
            expiresAt == null ? null : Long.valueOf(ChronoUnit.MILLIS.between(now, expiresAt)),
            dueAt == null || !dueAt.isAfter(now) ? null : Long.valueOf(ChronoUnit.MILLIS.between(now, dueAt) + 1),
            Columns.instant(row, "pushed_at"));
        UUID messageId = Columns.uuid(row, "message_id");
        String transactionId = row.getString("transaction_id");
        // without a transactionId of its own the message is no duplicate, and needs no search for one
        return new NewMessage(messageId, target.queue(), target.partition(),
            transactionId.equals(messageId.toString()) ? null : transactionId, attributes, row.getString("payload"),
            row.getBoolean("encrypted") ? Encryption.DONE : Encryption.AS_QUEUE);
    }
}
