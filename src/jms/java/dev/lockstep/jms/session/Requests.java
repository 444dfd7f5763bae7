package dev.lockstep.jms.session;

import dev.lockstep.jms.broker.SqlTransaction;
import dev.lockstep.jms.broker.Transport;
import dev.lockstep.jms.message.JmsDestination;
import jakarta.jms.IllegalStateException;
import jakarta.jms.JMSException;
import java.util.Collection;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.NullMarked;

/** Tells which requests and replies of a session stay out of a SQL transaction, because their sender waits before it commits. */
@NullMarked
final class Requests {
    /** What a transaction has done about a reply's destination. */
    private enum Fact { CREATED, REQUEST_JOINED, REQUEST_SENT }

    private record Note(Fact fact, String queue) {
    }

    /** The destination of each open consumer of the session. */
    final Collection<JmsDestination> consumed = new ConcurrentLinkedQueue<>();

    private final Transport transport;
    private final boolean isTransacted;

    Requests(Transport transport, boolean isTransacted) {
        this.transport = transport;
        this.isTransacted = isTransacted;
    }

    JmsDestination noteCreated(JmsDestination temporary) {
        transport.transactionNotes().add(new Note(Fact.CREATED, temporary.queue()));
        return temporary;
    }

    /** Decides about a request, and notes that. A consumer of a fixed queue proves nothing: it may be a listener's, or a cached one. */
    boolean requestJoins(SqlTransaction transaction, JmsDestination replyTo) {
        Set<Object> notes = transport.transactionNotes();
        boolean isOwn = replyTo.isTemporary() && (consumed.contains(replyTo) || notes.contains(new Note(Fact.CREATED, replyTo.queue())));
        boolean waits = !isTransacted && (isOwn || transaction.isInSendAndReceive());
        notes.add(new Note(waits ? Fact.REQUEST_SENT : Fact.REQUEST_JOINED, replyTo.queue()));
        return !waits;
    }

    /** A reply is newer than the transaction's snapshot, so above READ COMMITTED its ack would fail there. */
    boolean ackJoins(String queue) {
        return !transport.transactionNotes().contains(new Note(Fact.REQUEST_SENT, queue));
    }

    /** Called when a receive that would join has found nothing. */
    void requireAnswerable(JmsDestination from) throws JMSException {
        if (transport.transactionNotes().contains(new Note(Fact.REQUEST_JOINED, from.queue()))) {
            throw new IllegalStateException("no reply can come to " + from + ", because its request leaves only when this transaction"
                + " commits. Use sendAndReceive, or send and receive in a method with NOT_SUPPORTED");
        }
    }
}
