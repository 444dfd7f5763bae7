package dev.lockstep.jms.habits;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.MessageListener;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Relies on the order of its queue. The descriptor of the server gives it a pool of one. */
@MessageDriven(activationConfig = {
    @ActivationConfigProperty(propertyName = "destinationLookup", propertyValue = "java:app/jms/serial"),
    @ActivationConfigProperty(propertyName = "destinationType", propertyValue = "jakarta.jms.Queue")})
public class SerialBean extends Noting implements MessageListener {
    /** Some messages take long enough for later ones to overtake, if the server lets them. */
    @Override
    protected void received(String habit, String text) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(text.endsWith("1") ? 200 : 0));
        super.received(habit, text);
    }
}
