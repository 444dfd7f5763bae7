package dev.lockstep.host.app;

import jakarta.ejb.MessageDriven;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import org.jspecify.annotations.NullMarked;

/** A bean that needs a default provider of Jakarta Messaging. */
@NullMarked
@MessageDriven
public class Inbox implements MessageListener {
    @Override
    public void onMessage(Message message) {}
}
