package dev.lockstep.timer;

import jakarta.ejb.Asynchronous;
import jakarta.ejb.ConcurrencyManagement;
import jakarta.ejb.ConcurrencyManagementType;
import jakarta.ejb.Singleton;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;

/** An application's asynchronous method. On WildFly, it takes a thread of the pool that also runs timeouts. */
@Singleton
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionManagement(TransactionManagementType.BEAN)
public class AsyncWork {
    @Asynchronous
    public void run(Runnable work) {
        work.run();
    }
}
