package dev.lockstep.jms;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** Cannot start, because it wants the messages of another broker. */
@MessageDriven(activationConfig = {
    @ActivationConfigProperty(propertyName = "destination", propertyValue = "remote"),
    @ActivationConfigProperty(propertyName = "connectionParameters", propertyValue = "host=broker.example")})
public class RemoteBean implements MessageListener {
    @Override
    public void onMessage(Message message) {
        throw new AssertionError("got " + message);
    }
}
