package dev.lockstep.jms.ledger;

import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import jakarta.jms.JMSContext;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;

/** The service behind the beans. This package knows nothing of Lockstep. */
@Stateless
public class Bookkeeper {
    @PersistenceContext
    private EntityManager entities;

    @Inject
    private JMSContext jms;

    public boolean isClosed() {
        return !entities.createNativeQuery("select 1 from public.ledger_closed, pg_sleep(0.05)").getResultList().isEmpty();
    }

    public void book(String text, int delivery) {
        entities.createNativeQuery("insert into public.ledger values (?, ?)").setParameter(1, text).setParameter(2, delivery)
            .executeUpdate();
        jms.createProducer().send(jms.createQueue("ledger_out"), text);
    }
}
