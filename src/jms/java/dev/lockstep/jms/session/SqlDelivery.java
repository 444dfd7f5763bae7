package dev.lockstep.jms.session;

import dev.lockstep.jms.broker.Provider;
import dev.lockstep.jms.broker.Receipt;
import dev.lockstep.jms.broker.SqlTransaction;
import dev.lockstep.jms.message.JmsDelivery;
import dev.lockstep.step.AckError;
import jakarta.jms.JMSException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/** A received message whose ack is written in a {@link SqlTransaction}. */
@NullMarked
final class SqlDelivery implements JmsDelivery {
    private final SessionWork session;
    private final Provider provider;
    private final Receipt receipt;
    private String failure = "the transaction that received the message was rolled back";
    private boolean isExcused;

    SqlDelivery(SessionWork session, Receipt receipt) {
        this.session = session;
        this.provider = session.connection.provider;
        this.receipt = receipt;
    }

    /** Acks the message in a transaction whose end then settles it. If the ack fails, no attempt counts. */
    void join(SqlTransaction transaction) throws JMSException {
        try {
            acknowledgeIn(transaction);
        } catch (JMSException e) {
            excuse();
            end(false);
            throw e;
        }
        transaction.whenEnded(this::end);
    }

    private void acknowledgeIn(SqlTransaction transaction) throws JMSException {
        provider.run(any -> transaction.acknowledge(Objects.requireNonNull(receipt.sqlReceipt(),
            "the server gave the message no receipt: it is too old for an ack in SQL")));
        session.tieTo(transaction);
    }

    @Override
    public boolean takeOver() {
        return session.forget(receipt);
    }

    @Override
    public void acknowledge() throws JMSException {
        acknowledgeIn(session.sqlTransaction().orElseThrow());
    }

    @Override
    public void blame(Throwable cause) {
        failure = Objects.requireNonNull(AckError.write(AckError.describe(cause), cause));
    }

    @Override
    public void excuse() {
        isExcused = true;
    }

    @Override
    public void end(boolean isCommitted) {
        if (isCommitted) {
            receipt.ended().accept(false);
        } else {
            session.settlements.await(session.startGivingBack(List.of(receipt),
                isExcused ? () -> receipt.release(provider) : () -> receipt.failAfterSqlAck(provider, failure)));
        }
    }
}
