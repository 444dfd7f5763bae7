package dev.lockstep.jms;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** Waits for the dead letters of Artemis. */
@MessageDriven(activationConfig = {
    @ActivationConfigProperty(propertyName = "destination", propertyValue = "DLQ"),
    @ActivationConfigProperty(propertyName = "transactionTimeout", propertyValue = "110")})
public class DeadLetterBean implements MessageListener {
    @Override
    public void onMessage(Message message) {
        throw new AssertionError("got " + message);
    }
}
