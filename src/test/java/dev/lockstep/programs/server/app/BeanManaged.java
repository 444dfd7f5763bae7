package dev.lockstep.programs.server.app;

import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;

/** Calls the body of a statement where it may begin its own transactions. */
@Stateless
@TransactionManagement(TransactionManagementType.BEAN)
public class BeanManaged {
    public void run(Runnable body) {
        body.run();
    }
}
