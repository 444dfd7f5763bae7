package listeners;

import dev.lockstep.spring.LockstepListener;
import dev.lockstep.worker.spi.Mode;
import org.springframework.dao.DataAccessException;
import org.springframework.retry.annotation.Retryable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.TransactionException;
import org.springframework.transaction.annotation.Transactional;

/** Pays, and retries a payment that the database has failed. */
@Component
class Payments {
    @Component
    static class Bank {
        private final Journal journal;

        Bank(Journal journal) {
            this.journal = journal;
        }

        @Retryable(retryFor = {DataAccessException.class, TransactionException.class})
        @Transactional(rollbackFor = Exception.class)
        public String pay(String job) throws InterruptedException {
            journal.write(job, "debit");
            journal.callSlowService(job);
            journal.write(job, "credit");
            return job;
        }

        @Retryable(retryFor = {DataAccessException.class, TransactionException.class})
        @Transactional
        public String payWithoutRollbackFor(String job) throws InterruptedException {
            return pay(job);
        }
    }

    private final Bank bank;

    Payments(Bank bank) {
        this.bank = bank;
    }

    @LockstepListener(queue = "${run}-payment", group = "g", mode = Mode.REGULAR, concurrency = "2", timeout = "${timeout:}")
    public void pay(String job) throws Exception {
        Journal.call(job, () -> bank.pay(job));
    }

    @LockstepListener(queue = "${run}-carelessPayment", group = "g", mode = Mode.REGULAR, concurrency = "2", timeout = "${timeout:}")
    public void payWithoutRollbackFor(String job) throws Exception {
        Journal.call(job, () -> bank.payWithoutRollbackFor(job));
    }
}
