package dev.lockstep.consumer.server;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.transaction.UserTransaction;
import java.util.concurrent.Callable;

/** A CDI bean with transactions of its own, which commit at a checked exception. */
@ApplicationScoped
public class Transfers {
    @Inject
    private UserTransaction transaction;

    public record Transfer(Callable<?> first, Callable<?> second) {
        void debit() throws Exception {
            first.call();
        }

        void credit() throws Exception {
            second.call();
        }
    }

    @Transactional
    public void book(Transfer transfer) throws Exception {
        transfer.debit();
        transfer.credit();
    }

    @Transactional(Transactional.TxType.REQUIRES_NEW)
    public void bookApart(Transfer transfer) throws Exception {
        transfer.debit();
        transfer.credit();
    }

    public void bookByHand(Transfer transfer) throws Exception {
        transaction.begin();
        try {
            transfer.debit();
            transfer.credit();
        } finally {
            transaction.commit();
        }
    }
}
