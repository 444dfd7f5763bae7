package dev.lockstep.bench.ways;

import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import org.jspecify.annotations.NullMarked;

/** A deployment descriptor makes a message-driven bean of it for each queue. */
@NullMarked
public class EmptyBean implements MessageListener {
    @Override
    public void onMessage(Message message) {
    }
}
