package dev.lockstep.programs.server.app;

import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;

/** Calls the body of a statement with a transaction attribute. */
@Stateless
public class ContainerManaged {
    public void required(Runnable body) {
        body.run();
    }

    @TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
    public void requiresNew(Runnable body) {
        body.run();
    }

    @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
    public void notSupported(Runnable body) {
        body.run();
    }
}
