package dev.lockstep.spring.retried;

import dev.lockstep.spring.LockstepListener;
import dev.lockstep.worker.spi.Mode;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.aspectj.lang.ProceedingJoinPoint;
import org.aspectj.lang.annotation.Around;
import org.aspectj.lang.annotation.Aspect;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Import;
import org.springframework.core.annotation.Order;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.resilience.annotation.EnableResilientMethods;
import org.springframework.resilience.annotation.Retryable;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/** The first attempt of each transfer hangs until its timeout. The bean supplies the names of the calls that have ended. */
@EnableResilientMethods
@Import({RetriedTransfers.Bank.class, RetriedTransfers.OwnRetries.class})
public class RetriedTransfers implements Supplier<List<String>> {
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

        void bookAndLoseTheInterrupt() {
            try {
                debit();
                credit();
            } catch (InterruptedException e) {
                throw new BankException(e);
            }
        }
    }

    @Aspect
    @Order(0)
    public static class OwnRetries {
        @Around("execution(* bookWithAspect(..)) && within(dev.lockstep.spring.retried..*)")
        public Object retry(ProceedingJoinPoint call) throws Throwable {
            try {
                return call.proceed();
            } catch (BankException e) {
                return call.proceed();
            }
        }
    }

    public static class Bank {
        @Autowired
        private TransactionTemplate transactions;

        @Retryable
        @Transactional(rollbackFor = Exception.class)
        public void book(Transfer transfer) throws InterruptedException {
            transfer.debit();
            transfer.credit();
        }

        @Retryable(includes = BankException.class)
        @Transactional(propagation = Propagation.REQUIRES_NEW)
        public void bookApart(Transfer transfer) {
            transfer.bookAndLoseTheInterrupt();
        }

        @Retryable(maxRetries = Integer.MAX_VALUE)
        public void bookWithTemplate(Transfer transfer) {
            transactions.executeWithoutResult(status -> transfer.bookAndLoseTheInterrupt());
        }

        @Transactional
        public void bookWithAspect(Transfer transfer) {
            transfer.bookAndLoseTheInterrupt();
        }

        @Transactional
        public void once(Runnable work) {
            work.run();
        }

        /** Its first try fails. */
        @Retryable
        @Transactional(propagation = Propagation.REQUIRES_NEW)
        public void save(Transfer progress, AtomicInteger tries) {
            progress.debit();
            if (tries.incrementAndGet() == 1) {
                throw new BankException(null);
            }
        }
    }

    private final Set<String> tried = ConcurrentHashMap.newKeySet();
    private final List<String> ended = new CopyOnWriteArrayList<>();
    @Autowired
    private Bank bank;
    @Autowired
    private JdbcTemplate jdbc;

    @LockstepListener(queue = "${regular}", group = "g", mode = Mode.REGULAR, timeout = "5s", concurrency = "7")
    void regular(String name) throws InterruptedException {
        transfer(name);
    }

    @LockstepListener(queue = "${transactional}", group = "g", timeout = "5s")
    void transactional(String name) throws InterruptedException {
        transfer(name);
    }

    private void transfer(String name) throws InterruptedException {
        Transfer transfer = new Transfer(name, jdbc, tried);
        try {
            switch (name) {
                case "plain" -> bank.book(transfer);
                case "template" -> bank.bookWithTemplate(transfer);
                case "aspect" -> bank.bookWithAspect(transfer);
                case "again" -> callAgain(transfer);
                case "progress" -> saveProgress(transfer);
                case "healthy" -> bank.save(transfer, new AtomicInteger());
                case "unretried" -> saveWithTheSameMethod(transfer);
                default -> bank.bookApart(transfer);
            }
        } finally {
            ended.add(name);
        }
    }

    private void callAgain(Transfer transfer) {
        try {
            bank.bookApart(transfer);
        } catch (RuntimeException first) {
            try {
                bank.bookApart(transfer);
            } catch (CancellationException refusal) {
                ended.add(refusal.getMessage());
            }
        }
    }

    private void saveProgress(Transfer transfer) {
        try {
            bank.bookApart(transfer);
        } catch (RuntimeException e) {
            bank.save(new Transfer("saved", jdbc, tried), new AtomicInteger(1));
            Thread.interrupted();
            bank.save(new Transfer("saved at the second try", jdbc, tried), new AtomicInteger());
        }
    }

    private void saveWithTheSameMethod(Transfer transfer) {
        try {
            bank.once(transfer::bookAndLoseTheInterrupt);
        } catch (BankException e) {
            bank.once(new Transfer("saved without advice", jdbc, tried)::debit);
        }
    }

    @Override
    public List<String> get() {
        return ended;
    }
}
