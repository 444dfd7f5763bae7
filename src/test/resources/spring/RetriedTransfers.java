package dev.lockstep.spring.retried;

import dev.lockstep.client.StepHandler.Delivery;
import dev.lockstep.spring.LockstepListener;
import dev.lockstep.worker.spi.Mode;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.resilience.annotation.EnableResilientMethods;
import org.springframework.resilience.annotation.Retryable;
import org.springframework.transaction.annotation.Transactional;

/** The first attempt of each transfer hangs until its timeout. The bean supplies the number of calls that have ended. */
@EnableResilientMethods
@Import(RetriedTransfers.Bank.class)
public class RetriedTransfers implements IntSupplier {
    public static class BankException extends RuntimeException {
        BankException(Throwable cause) {
            super(cause);
        }
    }

    public record Transfer(String name, JdbcTemplate jdbc, Set<String> tried) {
        void debit() {
            jdbc.update("insert into spring_row (name) values (? || ':' || gen_random_uuid())", name);
        }

        void credit() throws InterruptedException {
            if (tried.add(name)) {
                new CountDownLatch(1).await();
            }
        }
    }

    public static class Bank {
        @Retryable(includes = BankException.class)
        @Transactional
        public void book(Transfer transfer, Delivery delivery) {
            if (delivery.isStopRequested()) {
                throw new CancellationException("the job was stopped");
            }
            try {
                transfer.debit();
                transfer.credit();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new BankException(e);
            }
        }

        @Retryable(includes = BankException.class)
        @Transactional
        public void bookAndLoseTheInterrupt(Transfer transfer) {
            try {
                transfer.debit();
                transfer.credit();
            } catch (InterruptedException e) {
                throw new BankException(e);
            }
        }

        @Retryable
        @Transactional(rollbackFor = Exception.class)
        public void bookWithRollbackFor(Transfer transfer, Delivery delivery, boolean checks) throws InterruptedException {
            if (checks && delivery.isStopRequested()) {
                throw new CancellationException("the job was stopped");
            }
            transfer.debit();
            transfer.credit();
        }
    }

    private final Set<String> tried = ConcurrentHashMap.newKeySet();
    private final AtomicInteger ended = new AtomicInteger();
    @Autowired
    private Bank bank;
    @Autowired
    private JdbcTemplate jdbc;

    @LockstepListener(queue = "${queue}", group = "g", mode = Mode.REGULAR, timeout = "4s", concurrency = "4")
    void transfer(String name, Delivery delivery) throws InterruptedException {
        Transfer transfer = new Transfer(name, jdbc, tried);
        try {
            switch (name) {
                case "example" -> bank.book(transfer, delivery);
                case "wrapped" -> bank.bookAndLoseTheInterrupt(transfer);
                default -> bank.bookWithRollbackFor(transfer, delivery, name.equals("checked"));
            }
        } finally {
            ended.incrementAndGet();
        }
    }

    @Override
    public int getAsInt() {
        return ended.get();
    }
}
