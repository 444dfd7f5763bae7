package dev.lockstep.client.internal;

import dev.lockstep.client.Transactor;
import dev.lockstep.queues.Queues;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** What the client's {@code Queues} also do, so that the JMS library can ack in the transaction of a Spring application. */
@NullMarked
public interface SqlAcks {
    /** Returns the same queues, which also report the server's receipt of each message that they pop alone, or take. */
    Queues reportingReceipts(Consumer<String> receipts);

    /** Completes a message in the open transaction of a connection. */
    void ack(Connection connection, String receipt) throws SQLException;

    /** Throws an {@link IllegalArgumentException} if acks cannot work in this database. If it is unavailable, this only logs a warning. */
    void requireAcksIn(Transactor transactions);

    /** The same for pushes. */
    void requirePushesIn(Transactor transactions);
}
