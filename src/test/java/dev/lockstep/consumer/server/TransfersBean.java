package dev.lockstep.consumer.server;

import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;

/** An EJB with transactions of its own, which commit at a checked exception. */
@Stateless
public class TransfersBean {
    public void book(Transfers.Transfer transfer) throws Exception {
        transfer.debit();
        transfer.credit();
    }

    @TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
    public void bookApart(Transfers.Transfer transfer) throws Exception {
        book(transfer);
    }
}
