package dev.lockstep.jms.shop;

import dev.lockstep.till.Till;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDriven;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;

/** Adds a coin to a till that is in the second-level cache. */
@MessageDriven(activationConfig = {
    @ActivationConfigProperty(propertyName = "destination", propertyValue = "shop_coins"),
    @ActivationConfigProperty(propertyName = "destinationType", propertyValue = "jakarta.jms.Queue"),
    @ActivationConfigProperty(propertyName = "maxSession", propertyValue = "1"),
    @ActivationConfigProperty(propertyName = "redeliveryDelay", propertyValue = "10")})
public class CoinBean implements MessageListener {
    @PersistenceContext
    private EntityManager entities;

    @Override
    public void onMessage(Message message) {
        try {
            Till.addCoin(entities, message.getBody(String.class), false);
        } catch (JMSException e) {
            throw new EJBException(e);
        }
    }
}
