package dev.lockstep.consumer.server;

import jakarta.annotation.Resource;
import jakarta.ejb.SessionContext;
import jakarta.ejb.Stateless;

/** The example of docs/stopping.md for an EJB. */
@Stateless
public class TransfersBean {
    @Resource
    private SessionContext sessionContext;

    public void book(Transfers.Transfer transfer) throws Exception {
        try {
            transfer.debit();
            transfer.credit();
        } catch (Exception e) {
            sessionContext.setRollbackOnly();
            throw e;
        }
    }
}
