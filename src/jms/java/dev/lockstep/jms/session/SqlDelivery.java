package dev.lockstep.jms.session;

import dev.lockstep.client.ReceivedMessage;
import dev.lockstep.client.internal.SqlAcks;
import dev.lockstep.jms.broker.Provider;
import dev.lockstep.jms.broker.Receipt;
import dev.lockstep.jms.broker.SqlTransaction;
import dev.lockstep.jms.message.JmsDelivery;
import dev.lockstep.step.Ack;
import jakarta.jms.JMSException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** A received message whose ack is written in a {@link SqlTransaction}. */
@NullMarked
final class SqlDelivery implements JmsDelivery {
    private final SessionWork session;
    private final Provider provider;
    private final Receipt receipt;
    private Optional<Receipt.Report> report = Optional.empty();
    private Runnable whenSettled = () -> { };
    private boolean isExcused;

    SqlDelivery(SessionWork session, Receipt receipt) {
        this.session = session;
        this.provider = session.connection.provider;
        this.receipt = receipt;
    }

    /** What a framework has said about the failure of a message. */
    static Optional<Receipt.Report> reportOf(Receipt receipt) {
        return receipt.message().delivery().flatMap(delivery -> ((SqlDelivery) delivery).report);
    }

    /** Acks the message in a transaction whose end then settles it. If the ack fails, no attempt counts. */
    void join(SqlTransaction transaction) throws JMSException {
        try {
            receipt.acknowledgeLast(() -> acknowledgeIn(transaction));
        } catch (JMSException e) {
            excuse();
            end(false);
            throw e;
        }
        transaction.whenEnded(this::end);
    }

    private void acknowledgeIn(SqlTransaction transaction) throws JMSException {
        whenSettled.run();
        whenSettled = receipt.beginSqlAck(provider);
        provider.run(_ -> transaction.acknowledge(popped().receipt()));
        session.tieTo(transaction);
    }

    @Override
    public boolean takeOver() {
        return session.forget(receipt);
    }

    @Override
    public void acknowledge() throws JMSException {
        SqlTransaction transaction = session.sqlTransaction().orElseThrow();
        receipt.acknowledgeInTurn(() -> acknowledgeIn(transaction));
    }

    @Override
    public ReceivedMessage received() {
        return popped().received();
    }

    private SqlAcks.Popped popped() {
        return Objects.requireNonNull(receipt.popped());
    }

    @Override
    public Ack ack() {
        return receipt.ack();
    }

    @Override
    public void reportAs(Ack outcome, Runnable ifDeadLetter) {
        report = Optional.of(new Receipt.Report(outcome, ifDeadLetter));
    }

    @Override
    public void excuse() {
        isExcused = true;
    }

    @Override
    public void end(boolean isCommitted) {
        if (isCommitted) {
            receipt.ended().accept(false);
            whenSettled.run();
        } else {
            session.settlements.await(session.startGivingBack(List.of(receipt), this::giveBack));
        }
    }

    private void giveBack() {
        try {
            if (isExcused || receipt.mustBeReleased()) {
                receipt.release(provider);
            } else {
                receipt.report(provider,
                    report.orElseGet(() -> new Receipt.Report(ack().failed("the transaction that received the message was rolled back"))));
            }
        } finally {
            whenSettled.run();
        }
    }
}
