package dev.lockstep.worker.bank;

import dev.lockstep.step.Lockstep;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import jakarta.ejb.EJB;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;

/** A Java caller: orders a transfer in a transaction of its own. */
@ApplicationScoped
public class Counter {
    @EJB(lookup = Lockstep.JNDI_NAME)
    private Lockstep lockstep;

    /** Pushes the order, and then rolls back unless it is to be kept. */
    @Transactional
    public void order(Debit debit, boolean kept) {
        lockstep.apply(new Step().push(Push.to("transfers", debit).partition(debit.account()).transactionId(debit.id())));
        if (!kept) {
            throw new IllegalStateException("withdrawn");
        }
    }
}
