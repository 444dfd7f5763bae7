package dev.lockstep.host.app;

import jakarta.ejb.MessageDriven;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import org.jspecify.annotations.NullMarked;

/** A bean that names no destination, and so fails its deployment. */
@NullMarked
@MessageDriven
public class Inbox implements MessageListener {
    @Override
    public void onMessage(Message message) {}
}
