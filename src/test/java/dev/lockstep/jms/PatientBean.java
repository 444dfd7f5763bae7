package dev.lockstep.jms;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** Cannot start, because its timeout is too long. */
@MessageDriven(activationConfig = {
    @ActivationConfigProperty(propertyName = "destination", propertyValue = "patient"),
    @ActivationConfigProperty(propertyName = "transactionTimeout", propertyValue = "111")})
public class PatientBean implements MessageListener {
    @Override
    public void onMessage(Message message) {
        throw new AssertionError("got " + message);
    }
}
