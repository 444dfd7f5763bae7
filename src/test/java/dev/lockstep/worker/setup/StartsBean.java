package dev.lockstep.worker.setup;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import org.jspecify.annotations.NullMarked;

/** Takes the jobs of {@link Starts}. */
@NullMarked
@MessageDriven(activationConfig = @ActivationConfigProperty(propertyName = "destination", propertyValue = Starts.QUEUE))
public class StartsBean implements MessageListener {
    @Override
    public void onMessage(Message job) {
        // returning acks the job
    }
}
