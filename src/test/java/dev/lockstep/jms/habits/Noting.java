package dev.lockstep.jms.habits;

import jakarta.ejb.EJBException;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;

/** Stores the text of each message under its property {@code habit}. */
public abstract class Noting {
    @PersistenceContext
    private EntityManager entities;

    public void onMessage(Message message) {
        try {
            received(message.getStringProperty("habit"), message.getBody(String.class));
        } catch (JMSException e) {
            throw new EJBException(e);
        }
    }

    protected void received(String habit, String text) {
        entities.persist(new Effect(habit, text));
    }
}
