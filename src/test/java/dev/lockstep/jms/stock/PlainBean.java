package dev.lockstep.jms.stock;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** Remembers the length of the array that it has received. */
@MessageDriven(activationConfig = @ActivationConfigProperty(propertyName = "destination", propertyValue = "stock"))
public class PlainBean implements MessageListener {
    static volatile String received = "nothing";

    @Override
    public void onMessage(Message message) {
        note(message);
    }

    static void note(Message message) {
        try {
            received = message.getBody(byte[].class).length + " bytes";
        } catch (JMSException e) {
            received = e.getMessage();
        }
    }
}
