package dev.lockstep.consumer.server;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.util.concurrent.Callable;

/** The example of docs/stopping.md for a CDI bean. */
@ApplicationScoped
public class Transfers {
    public record Transfer(Callable<?> first, Callable<?> second) {
        void debit() throws Exception {
            first.call();
        }

        void credit() throws Exception {
            second.call();
        }
    }

    @Transactional(rollbackOn = Exception.class)
    public void book(Transfer transfer) throws Exception {
        transfer.debit();
        transfer.credit();
    }
}
